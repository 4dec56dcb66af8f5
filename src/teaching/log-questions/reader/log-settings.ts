/* The leader, the crashed servers and the current terms, from rows of their own or from the labels of logs. */
import { isBlank, parseTermCell } from './log-entries.js';
import {
  CRASHED_KEYWORD_PATTERN,
  containsKeyword,
  LEADER_KEYWORD_PATTERN,
  matchesWholeText,
  normalizeServerLabel,
  TERM_KEYWORD_PATTERN,
} from './log-labels.js';
import { LOG_QUESTION_LIMITS, type LogQuestion } from '../log-question.js';
import { numbersToCurrentTerms } from '../question-of.js';
import { declaresRole, notesForLabel, serversNamedIn, withoutMentions } from './log-roles.js';
import {
  hasNoEntries,
  LogParseError,
  noteSkipped,
  wordsOf,
  type GuessedLeader,
  type LogReading,
  type ReaderNote,
  type Row,
} from './log-rows.js';
import { findTenuresProducingLogs } from '../solver/log-history.js';

interface Table {
  readonly logs: readonly Row[];
  readonly names: readonly string[];
  readonly settings: readonly Row[];
}

export function readSettings(table: Table): Omit<LogQuestion, 'logs'> {
  const [leader, secondLeader] = serversWithRole(LEADER_KEYWORD_PATTERN, table);
  const lastLeader = [...table.logs, ...table.settings].findLast(namesLeader);
  if (lastLeader && secondLeader !== undefined) throw new LogParseError('two-leaders', lastLeader);
  const crashed = serversWithRole(CRASHED_KEYWORD_PATTERN, table);
  const currentTerms = numbersToCurrentTerms(currentTermsOf(table, leader));
  return {
    ...(currentTerms !== undefined && { currentTerms }),
    ...(leader !== undefined && { leader }),
    ...(crashed.length > 0 && { crashed }),
  };
}

const namesLeader = (row: Row): boolean => hasInLabel(LEADER_KEYWORD_PATTERN, row);
const givesTerm = (row: Row): boolean => hasInLabel(TERM_KEYWORD_PATTERN, row);

/** Returns the words from which the leader was guessed, unless a setting or a plain role confirms them. */
export function findGuessedLeader({ logs, settings }: Table): GuessedLeader | undefined {
  const log = logs.find(namesLeader);
  if (log === undefined || settings.some(namesLeader)) return undefined;
  const guesses = notesForLabel(log).flatMap((note) =>
    note.kind === 'read-as-leader' && !declaresRole(note.text) ? note.text : [],
  );
  const label = guesses.reduce((rest, guess) => rest.replace(guess, ''), log.label);
  const [text] = guesses;
  if (text === undefined || namesLeader({ ...log, label })) return undefined;
  const hasTermSetting = settings.some(givesTerm);
  return { line: log.line, text, givesAllTerms: !hasTermSetting };
}

const wholeLabelOf = ({ label, rolesAfter = '' }: Row): string =>
  withoutMentions(label + rolesAfter);
const hasInLabel = (word: string, row: Row) => containsKeyword(word, wholeLabelOf(row));

function serversWithRole(role: string, { logs, names, settings }: Table): readonly number[] {
  // Reject a name that contains the role, such as `old leader: 1 2`, because the server may no longer have that role.
  const unclear = logs.find(({ name }) => containsKeyword(role, name));
  if (unclear) throw new LogParseError('unclear-label', unclear, unclear.name);
  const listed = settings
    .filter((row) => hasInLabel(role, row))
    .flatMap((row) => namesIn(row, names).map((name) => findServer(name, row, names)));
  const labelled = logs.flatMap((row, server) => (hasInLabel(role, row) ? server : []));
  return [...new Set([...listed, ...labelled])];
}

const LIST_SEPARATOR = /[,\t]| and /;
/** Matches one name in a list, such as `S2` or `Server 2`. */
const ONE_NAME = /(?:\p{L}{2,} (?=\d))?\S+/gu;

const indexOfName = (name: string, names: readonly string[]) =>
  names.map(normalizeServerLabel).indexOf(normalizeServerLabel(name));
const namesIn = (setting: Row, names: readonly string[]): readonly string[] =>
  setting.body
    .split(LIST_SEPARATOR)
    .flatMap((part) => (indexOfName(part, names) >= 0 ? part : (part.match(ONE_NAME) ?? [])));

/**
 * Returns the position of the server that a setting names, or throws. If no log is named S2, `S2` falls back to the
 * second log. There is no fallback if the second log has a numbered name such as S5 or n3.
 */
function findServer(name: string, setting: Row, names: readonly string[]): number {
  const named = indexOfName(name, names);
  if (named >= 0) return named;
  const server = Number(/^s([1-9])$/i.exec(name)?.[1]) - 1;
  const exists = server < Math.max(names.length, LOG_QUESTION_LIMITS.minServers);
  const [own] = serversNamedIn(names[server] ?? '');
  if (exists && (own === undefined || own === name.toUpperCase())) return server;
  throw new LogParseError('unknown-server', setting, name);
}

/** True for a last log such as `crashed: 2 3`, whose terms could also be the numbers of the other servers. */
function mayListCrashedServers(row: Row, logs: readonly Row[]): boolean {
  const numbers = wordsOf(row).map(Number);
  return (
    row === logs.at(-1) &&
    matchesWholeText(CRASHED_KEYWORD_PATTERN, row.label) &&
    numbers.length > 0 &&
    numbers.every((number, i) => number < logs.length && numbers.indexOf(number) === i)
  );
}

export function settingNotes({ logs, settings, names }: Table): readonly ReaderNote[] {
  const listed = settings.filter((row) => !givesTerm(row)).flatMap((row) => namesIn(row, names));
  const notes = logs
    .filter((row) => mayListCrashedServers(row, logs))
    .flatMap(({ text }): ReaderNote[] => [
      { kind: 'crashed-as-log', text },
      { ...noteSkipped(text), row: logs.length - 1 },
    ]);
  // The log of `S3 (crashed)` may be unknown instead of empty.
  for (const [row, log] of logs.entries())
    if (hasNoEntries(log) && hasInLabel(CRASHED_KEYWORD_PATTERN, log))
      notes.push({ ...noteSkipped(log.text), row });
  const isByOrder = listed.some((name) => indexOfName(name, names) < 0);
  return isByOrder ? [...notes, { kind: 'named-by-order' }] : notes;
}

/** Finds a single current term between two logs. It may belong to all servers, or only to the one next to it. */
export function findTermBetweenLogs(
  logs: readonly Row[],
  settings: readonly Row[],
): Row | undefined {
  const [row, second] = settings.filter(givesTerm);
  if (row === undefined || second !== undefined || wordsOf(row).length !== 1) return undefined;
  const isBetween =
    logs.some(({ line }) => line < row.line) && logs.some(({ line }) => line > row.line);
  return isBetween ? row : undefined;
}

const TERM_IN_LABEL = new RegExp(String.raw`${TERM_KEYWORD_PATTERN}\D*(\d+)`, 'i');

/** Returns the current terms: none, one for all servers, or one each. An unknown term is null. */
function currentTermsOf({ logs, settings }: Table, leader = -1): readonly (number | null)[] {
  const byServer = logs.map((row) => Number(TERM_IN_LABEL.exec(wholeLabelOf(row))?.[1]));
  const [setting, second] = settings.filter(givesTerm);
  if (second) throw new LogParseError('given-twice', second, second.label);
  if (setting) {
    const terms = wordsOf(setting).map((word) => (isBlank(word) ? null : parseTermCell(word)));
    const labelsDisagree = byServer.some((term, i) => term >= 0 && term !== (terms[i] ?? terms[0]));
    if (labelsDisagree) throw new LogParseError('given-twice', setting, setting.label);
    return terms;
  }
  // If only the leader's term is mentioned, it applies to all servers.
  const hasOwnTerm = (row: Row, server: number): boolean =>
    server !== leader && (byServer[server]! >= 0 || hasInLabel('term unknown', row));
  const terms = byServer.map((term) => (term >= 0 ? term : null));
  return logs.some(hasOwnTerm) ? terms : terms.filter((term) => term !== null);
}

const canOccur = (question: LogQuestion): boolean =>
  !('kind' in findTenuresProducingLogs(question));

function withoutGuess({ leader, ...question }: LogQuestion, guess: GuessedLeader): LogQuestion {
  const { logs, currentTerms: term } = question;
  if (!guess.givesAllTerms || typeof term !== 'number') return question;
  const currentTerms = logs.map((_, server) =>
    server === leader ? term : LOG_QUESTION_LIMITS.maxTerm,
  );
  return { ...question, currentTerms };
}

/** Refuses logs that can occur only without their guessed leader. A guessed crash never makes logs impossible. */
export function checkGuessedLeader(reading: LogReading): LogReading {
  if ('problem' in reading) return reading;
  const { question, guessedLeader: guess } = reading;
  return guess && !canOccur(question) && canOccur(withoutGuess(question, guess))
    ? { problem: { kind: 'unclear-leader', line: guess.line, text: guess.text } }
    : reading;
}
