import { distinctEntries, type ExerciseTask, type TaskKind } from './exercise-task.js';
import type { EntryId } from './log-question.js';
import {
  electableServers,
  hasEntry,
  highestTermOf,
  lastTermOf,
  logOf,
  majorityOf,
  type TermLogs,
} from './term-logs.js';

const electableLogs = (logs: TermLogs): TermLogs =>
  electableServers(logs).map((server) => logOf(logs, server));

const countCopies = (logs: TermLogs, entry: EntryId): number =>
  logs.filter((log) => hasEntry(log, entry)).length;

const entriesOnMajority = (logs: TermLogs): EntryId[] =>
  distinctEntries(logs).filter((entry) => countCopies(logs, entry) >= majorityOf(logs));

/** The safe entries if leaders always send their whole log. Partial sends can endanger some of them. */
export function entriesOfAllElectable(logs: TermLogs): EntryId[] {
  const electable = electableLogs(logs);
  return distinctEntries(logs).filter((entry) => electable.every((log) => hasEntry(log, entry)));
}

/** A belief that is tempting but wrong. */
interface RuleOfThumb {
  readonly kind: TaskKind;
  /** For logs that can occur, true if the rule gives the wrong answer. */
  readonly misleads: (logs: TermLogs) => boolean;
}

export const RULES_OF_THUMB = {
  /** An entry on a majority is in every log that ends in a later term. */
  'majority-binds-leaders': {
    kind: 'occur',
    misleads: (logs) =>
      entriesOnMajority(logs).some((entry) =>
        logs.some((log) => lastTermOf(log) > entry.term && !hasEntry(log, entry)),
      ),
  },
  'longest-wins': {
    kind: 'elect',
    misleads: (logs) =>
      electableLogs(logs).every((own) => logs.some((other) => other.length > own.length)),
  },
  'only-latest-term-wins': {
    kind: 'elect',
    misleads: (logs) => electableLogs(logs).some((log) => lastTermOf(log) < highestTermOf(logs)),
  },
  'majority-is-safe': {
    kind: 'safe',
    misleads: (logs) =>
      entriesOnMajority(logs).some((entry) =>
        electableLogs(logs).some((log) => !hasEntry(log, entry)),
      ),
  },
  'safe-needs-all': {
    kind: 'safe',
    misleads: (logs) =>
      entriesOfAllElectable(logs).some((entry) => countCopies(logs, entry) < logs.length),
  },
} satisfies Record<string, RuleOfThumb>;

export type RuleOfThumbName = keyof typeof RULES_OF_THUMB;

export const rulesOfKind = (kind: TaskKind): RuleOfThumbName[] =>
  (Object.keys(RULES_OF_THUMB) as RuleOfThumbName[]).filter(
    (name) => RULES_OF_THUMB[name].kind === kind,
  );

/** The logs of an exercise that cannot occur still obey Log Matching, which tempts students to say yes. */
export type TemptingRule = RuleOfThumbName | 'log-matching-suffices';

export function findTemptingRule(
  { kind, logs }: ExerciseTask,
  isPossible: boolean,
): TemptingRule | undefined {
  if (!isPossible) return 'log-matching-suffices';
  return rulesOfKind(kind).find((name) => RULES_OF_THUMB[name].misleads(logs));
}
