import type {
  LogCell,
  LogQuestion,
  ParsedLogs,
  TermLog,
} from '../../../../teaching/log-questions/log-question.js';
import {
  numbersToCurrentTerms,
  questionOf,
} from '../../../../teaching/log-questions/question-of.js';
import { parseLogs } from '../../../../teaching/log-questions/reader/parse-logs.js';
import {
  areSameEntry,
  commonPrefixLength,
  logOf,
  userEnteredServerName,
} from '../../../../teaching/log-questions/term-logs.js';
import { typedCommandAt } from '../../../../teaching/log-questions/typed-commands.js';

/**
 * Each click on an entry increments the entry's term. The term wraps around to 1 after this value, or later if other
 * entries have high terms.
 */
const HIGHEST_DIGIT = 9;

/** Keeps the commands of the entries before and after those that an edit has added or removed. */
function commandsAfterEdit(question: LogQuestion, server: number, log: TermLog): readonly string[] {
  const old = logOf(question.logs, server);
  const commands = old.map((_, i) => typedCommandAt(question, { server, index: i + 1 }));
  if (log.length === old.length) return commands;
  const before = commonPrefixLength(old, log);
  const after = commonPrefixLength(old.slice(before).toReversed(), log.slice(before).toReversed());
  const added = log.slice(before + after).map(() => '');
  return commands.toSpliced(before, old.length - before - after, ...added);
}

export const withServerLog = (
  question: LogQuestion,
  server: number,
  log: TermLog,
  commands = commandsAfterEdit(question, server, log),
): LogQuestion => {
  const logs = question.logs.with(server, log);
  const { differentCommands } = question;
  // If the commands are known, `questionOf` compares them again.
  const stillDiffer =
    question.commands === undefined &&
    differentCommands !== undefined &&
    areSameEntry(logs, differentCommands);
  return questionOf({
    ...question,
    logs,
    commands: logs.map((_, other) =>
      other === server ? commands : (question.commands?.[other] ?? []),
    ),
    added: question.added?.filter((other) => other !== server),
    differentCommands: stillDiffer ? differentCommands : undefined,
  });
};

export function withEntryTermRaised(
  question: LogQuestion,
  { server, index }: LogCell,
): LogQuestion {
  const log = logOf(question.logs, server);
  const term = log[index - 1] ?? 0;
  const otherTerms = question.logs.with(server, log.toSpliced(index - 1, 1)).flat();
  const highest = Math.max(HIGHEST_DIGIT, ...otherTerms.map((other) => other + 1));
  return withServerLog(question, server, log.with(index - 1, term < highest ? term + 1 : 1));
}

export const isSingleLogText = (text: string): boolean =>
  !/[\n\r\v\u2028\u2029|;/]/.test(text.trim());

export const withUnreadText = (question: LogQuestion, unread: LogQuestion['unread']): LogQuestion =>
  questionOf({ ...question, unread });

/**
 * Applies pasted text to a question. A single log pasted into a server's row replaces that row, and any other text
 * replaces the whole question. A row takes only entries, so a line that also gives a role, a term or other indexes
 * counts as unread.
 */
export function withPastedText(
  question: LogQuestion,
  text: string,
  server: number | null,
): ParsedLogs {
  const parsed = parseLogs(text);
  if (server === null) return parsed;
  if ('problem' in parsed)
    return isSingleLogText(text)
      ? { problem: { ...parsed.problem, name: userEnteredServerName(question, server) } }
      : parsed;
  const {
    logs,
    commands,
    unread = [],
    leader,
    crashed,
    currentTerms,
    firstIndex,
    added = [],
  } = parsed.question;
  const isSingleLog = logs.length - added.length === 1;
  const saysMore =
    (leader ?? crashed ?? currentTerms) !== undefined ||
    (firstIndex !== undefined && firstIndex !== question.firstIndex);
  if (!isSingleLog || (saysMore && !isSingleLogText(text))) return parsed;
  const texts = saysMore ? [{ text: text.replace(/^S1: /, '').trim() }] : unread;
  return {
    question: withUnreadText(withServerLog(question, server, logOf(logs, 0), commands?.[0] ?? []), [
      ...(question.unread ?? []),
      ...texts.map((one) => ({ ...one, server })),
    ]),
    notes: parsed.notes,
  };
}

/** Removes a server from a question. Later servers are renumbered, and keep their terms and roles. */
export function withoutServer(question: LogQuestion, server: number): LogQuestion {
  const { logs, currentTerms, leader, crashed = [], names, differentCommands } = question;
  const renumber = (other: number) => (other > server ? other - 1 : other);
  return questionOf({
    firstIndex: question.firstIndex,
    unread: question.unread
      ?.filter((one) => one.server !== server)
      .map((one) => (one.server === undefined ? one : { ...one, server: renumber(one.server) })),
    added: question.added?.filter((other) => other !== server).map(renumber),
    logs: logs.toSpliced(server, 1),
    currentTerms:
      typeof currentTerms === 'object'
        ? numbersToCurrentTerms(currentTerms.toSpliced(server, 1))
        : currentTerms,
    leader: leader === undefined || leader === server ? undefined : renumber(leader),
    crashed: crashed.filter((other) => other !== server).map(renumber),
    names: names?.toSpliced(server, 1),
    commands: question.commands?.toSpliced(server, 1),
    differentCommands:
      differentCommands?.servers.includes(server) === false
        ? { ...differentCommands, servers: differentCommands.servers.map(renumber) }
        : undefined,
  });
}
