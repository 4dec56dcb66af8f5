import type { ValidationProblem } from '../../../../core/history/validation-problem.js';
import type { World } from '../../../../core/simulation/world.js';
import { parseLogSheetHash } from '../../../../formats/parse-logs-link.js';
import { EXAMPLE_LOGS } from '../../../../teaching/log-questions/example-logs.js';
import {
  LOG_QUESTION_LIMITS,
  type LogInputProblem,
  type LogQuestion,
  type UnreadText,
} from '../../../../teaching/log-questions/log-question.js';
import { questionOf } from '../../../../teaching/log-questions/question-of.js';
import { findLogLimitViolation } from '../../../../teaching/log-questions/reader/log-limits.js';
import type { Raftarium } from '../../../store/store.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import {
  boundedStringValidator,
  integerRangeValidator,
  listValidator,
  mergeValidators,
  optionalFieldsValidator,
  nullableValidator,
  objectValidator,
  validatorWithDefault,
} from '../../../../core/history/json-validators.js';
import { throwUnexpectedValue } from '../../../../core/history/validation.js';

export interface LogsDraft {
  /** The question, encoded as a URL hash. */
  readonly hash: string;
  /** Each server's raw text if its row cannot be drawn as entries, or else null. */
  readonly rows: readonly (string | null)[];
  /** The pasted text that is being corrected. */
  readonly text?: string | undefined;
  /** The question's unread text, which a link never has. */
  readonly unread?: readonly UnreadText[] | undefined;
  /** The servers whose logs the user has not given, which a link never has either. */
  readonly added?: readonly number[] | undefined;
}

export const questionOfDraft = ({ hash, unread, added }: LogsDraft): LogQuestion =>
  questionOf({ ...parseLogSheetHash(hash).question, unread, added });

const anyText = boundedStringValidator(Infinity);
const serverValidator = integerRangeValidator(0, LOG_QUESTION_LIMITS.maxServers - 1);
const unreadTextValidator = mergeValidators(
  objectValidator({ text: anyText }),
  optionalFieldsValidator({
    column: anyText,
    server: serverValidator,
  }),
);

export const LOGS_DRAFT_KEY: DraftKey<LogsDraft> = {
  name: 'logs',
  validate: objectValidator<LogsDraft>({
    hash: (hash, path) =>
      typeof hash === 'string' && findLogLimitViolation(parseLogSheetHash(hash).question) === null
        ? hash
        : throwUnexpectedValue(path, 'text'),
    rows: listValidator(LOG_QUESTION_LIMITS.maxServers, nullableValidator(anyText)),
    text: validatorWithDefault(undefined, anyText),
    unread: validatorWithDefault(undefined, listValidator(Infinity, unreadTextValidator)),
    added: validatorWithDefault(
      undefined,
      listValidator(LOG_QUESTION_LIMITS.maxServers, serverValidator),
    ),
  }),
};

/**
 * Opens "Ask about any logs" with the logs that the user last typed, or else with the run's logs. If
 * `logQuestionFromWorld` rejects the run's logs, the sheet shows its previous logs or an example.
 */
export function openLogSheetForRun(raftarium: Raftarium): void {
  const { logSheet } = raftarium.store.getState();
  const { question = EXAMPLE_LOGS['figure-8'], hidden = [] } = logSheet ?? {};
  const draft = raftarium.drafts.read(LOGS_DRAFT_KEY);
  const own =
    draft === undefined
      ? logQuestionFromWorld(raftarium.playhead().moment.world)
      : questionOfDraft(draft);
  raftarium.showLogSheet({ question: own ?? question, hidden });
}

/**
 * Builds a question from the servers' logs. Returns null if all logs are equal, involve snapshots or membership
 * changes, or exceed the size limits.
 */
export function logQuestionFromWorld({ servers }: World): LogQuestion | null {
  const isPlain = servers.every(
    ({ node: { log, firstConfiguration } }) =>
      log.snapshot === null && log.configured === null && firstConfiguration === null,
  );
  if (!isPlain) return null;
  const question = questionOf({
    logs: servers.map(({ node }) => node.log.slice(1).map(({ term }) => term)),
    crashed: servers.flatMap(({ status }, server) => (status === 'down' ? [server] : [])),
  });
  const allAgree = new Set(question.logs.map(String)).size === 1;
  return allAgree || findLogLimitViolation(question) !== null ? null : question;
}

/** Opens the question in a URL hash, or shows an error. Returns whether the hash was valid. */
export function openLogSheetFromHash(raftarium: Raftarium, hash: string): boolean {
  const logSheet = parseLogSheetHash(hash);
  const problem = findLogLimitViolation(logSheet.question);
  if (problem === null) raftarium.showLogSheet(logSheet);
  else raftarium.showProblems([addressProblemOf(problem)]);
  return problem === null;
}

function addressProblemOf({ kind, name = 'logs', count = 0 }: LogInputProblem): ValidationProblem {
  const { maxServers, maxEntries } = LOG_QUESTION_LIMITS;
  if (kind !== 'too-many-servers' && kind !== 'too-many-entries') return { kind: 'damaged' };
  const most = kind === 'too-many-servers' ? maxServers : maxEntries;
  return { kind: 'too-many', path: name, of: 'items', count, most };
}
