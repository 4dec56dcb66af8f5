/* Reads the entries of the rows that are logs. */
import {
  CLOSE,
  OPEN,
  CRASHED_KEYWORD_PATTERN,
  isFreeFormName,
  LEADER_KEYWORD_PATTERN,
  TERM_KEYWORD_PATTERN,
} from './log-labels.js';
import {
  LOG_QUESTION_LIMITS,
  type DifferentCommands,
  type LogParseNote,
  type TermLog,
} from '../log-question.js';
import {
  TERM_SEQUENCE_REGEX,
  LogParseError,
  noteSkipped,
  wordsOf,
  type LeftOutText,
  type Row,
} from './log-rows.js';
import { isKnownTitle } from './log-titles.js';
import { looseCommand } from '../typed-commands.js';

export const isBlank = (cell: string): boolean => /^(?:[-–—−_.·∅]*|empty|none|空)$/i.test(cell);
export const filledCellsOf = (row: Row | undefined): readonly string[] =>
  row === undefined ? [] : wordsOf(row).filter((cell) => !isBlank(cell));
/** Parses a term written as `2`, `t2` or a spreadsheet's `2.0`. Returns NaN for anything else. */
export const parseTermCell = (cell: string): number =>
  Number(/^t?(\d+)(?:\.0+)?$/i.exec(cell)?.[1]);
const isTerm = (cell: string) =>
  parseTermCell(cell) >= 1 && parseTermCell(cell) <= LOG_QUESTION_LIMITS.maxTerm;

/** Matches a command such as `x←3` or `x=3`. */
export const ASSIGNMENT_COMMAND_REGEX = String.raw`(?<!\p{L})\p{L}\w{0,80} *(?:←|<-|:?=) *-?\w+`;
/** Matches a bracket that ends an entry, unlike those in the commands `x->3` and `a[0]`. */
const END_OF_ENTRY = String.raw`(?=${CLOSE}(?![\w=]))(?<![-=]| (?=>)|\p{L}${OPEN}\w*)`;
/** Matches a command after a term, with any brackets: the `add` in `1(add)`, `1:add` and `(1, add)`. */
const WORDS_AFTER_TERM = String.raw`(?<=\d ?[(:] ?|\d\p{Ps}|${OPEN}\d+, ?)(?!t\d|[^(),:\t]*\blog ?=)\p{L}[^(),:\t]*?(?=[),\t]|${END_OF_ENTRY}|(?<! ) +t?\d+ ?:|$)`;
/** Matches Raft keywords, so that `term=2` and `1 (leader)` are not mistaken for commands. */
export const RAFT_KEYWORD_REGEX = String.raw`\w{0,20}(?:term|index|commit|vote|leader|follower|crashed|down|任期|索引|领导者|跟随者|宕机|(?:logs?|日志) ?=)`;
const COMMAND = new RegExp(
  String.raw`(?=\p{L})(?<!\p{L})(?!${RAFT_KEYWORD_REGEX})(?:${ASSIGNMENT_COMMAND_REGEX}|${WORDS_AFTER_TERM})`,
  'giu',
);
/** The placeholder for a removed command. It is unambiguous because no row contains a line break. */
const MARK = '\n';
const MARK_BESIDE_TERM = /(?<=\d)[ ,:]*(?:\p{Ps}\n\p{Pe}|\(?\n\)?)|\n[ :]*(?=t?\d)/gu;
/** Matches the word in `3 jmp`. */
const BARE_COMMAND =
  /(?<=(?:^|[\s,\p{Ps}])t?\d\d?) (?!times|twice|empty|none)(\p{L}[\p{L}-]+)(?= *(?:[,\t\p{Pe}]|$)| +t?\d)/giu;

const BRACKET = /[\p{Ps}\p{Pe}<>]/gu;
const GROUP = /[\p{Ps}<][^\p{Ps}\p{Pe}<>]*[\p{Pe}>]/gu;
/** Matches two joined numbers, such as `3.1`, `3:1` or `3(1)`. */
const JOINED_NUMBERS = /(?:^|[\s,(])\d+(?:[:/@^-]\d|\.0*[1-9]| ?\(\d+\))/;
/** Matches a pair nested in a list, such as `[(1,2)]`. */
const PAIR_IN_LIST = /[([{] *[([{<⟨] *\d+[, ]+\d+[, ]*[)\]}>⟩][, ]*[)\]}]/;

/** Matches an index with its term: `1(t1)`, `1[1]`, `1:t1`, `1(term 1)` or `1 [1] 2 [1]`. */
const INDEX_WITH_TERM =
  /\d[\p{Ps}<:/@](?:t|term|任期)?[ =]?\d+(?![\d ,]*[ ,]\d)|(?<!\d)(?:\d+ [\p{Ps}<](?:t|term|任期)?[ =]?\d+[\p{Pe}>][\s,]*){2}/iu;
/** Matches alternating indexes and terms: `1 t1, 2 t1` or `t1 (1) t1 (2)`. */
const ALTERNATING = /^\W*(?:(?:\d+\W+t\d+\b\W*)+|(?:t\d+\W+\d+\b\W*)+)$/i;
const PAIRS = [PAIR_IN_LIST, JOINED_NUMBERS, INDEX_WITH_TERM, ALTERNATING];
/** Matches the start of a named list among the entries, such as `B=[` or `1: [`. */
const NAMED_LIST = /\w *[:=] *[[{]/;
/** `->` or `→` between two terms */
const ARROW = /(?=[-=→])(?<=\d[\s\])]*)(?:[-=]+>|→)(?=[\s[(]*t?\d)/i;
const STATE = String.raw`${LEADER_KEYWORD_PATTERN}|candidate|follower|${CRASHED_KEYWORD_PATTERN}|${TERM_KEYWORD_PATTERN}[ :=]*\d+`;
const STATE_AFTER_TERMS = new RegExp(String.raw`\d\W+?(${STATE})\W{0,80}$`, 'iu');

/** Refuses numbers that are grouped in any way, since they are not simply terms. */
function checkNoGroups(row: Row, terms: string): void {
  const groups = terms.match(GROUP) ?? [];
  const hasLists = groups.length > 1 && groups.some((group) => TERM_SEQUENCE_REGEX.test(group));
  const arePairs = groups.every((group) => group.match(/\d+|[a-z](?=[,\]])/gi)?.length === 2);
  const mayBeLists = hasLists || (/\], *\[/.test(terms) && terms === row.body);
  if (NAMED_LIST.test(terms) || (!arePairs && mayBeLists))
    throw new LogParseError('several-lists', row);
  if (hasLists || PAIRS.some((form) => form.test(terms))) throw new LogParseError('pairs', row);
}

/** True if a row has a whole log in one column and further numbers in another, which is ambiguous. */
function hasOtherColumns(terms: string): boolean {
  const columns = terms.split('\t').filter((column) => /\d/.test(column));
  return columns.length > 1 && columns.some((column) => TERM_SEQUENCE_REGEX.test(column));
}

/** A row's cells without their commands: terms, blanks or invalid text. */
export function cellsOf(row: Row): readonly string[] {
  const terms = row.body.replaceAll(COMMAND, MARK).replaceAll(MARK_BESIDE_TERM, ' ');
  const arrow = ARROW.exec(terms)?.[0];
  if (arrow) throw new LogParseError('not-a-term', row, arrow);
  checkNoGroups(row, terms);
  if (terms.includes(MARK)) throw new LogParseError('unclear-commands', row);
  if (hasOtherColumns(terms)) throw new LogParseError('other-columns', row);
  const cells = terms
    .replaceAll(BRACKET, ' ')
    .split(/,\t|[\t,]/)
    .flatMap((cell) => cell.trim().split(/\s+/));
  return cells.slice(0, cells.findLastIndex((cell) => !isBlank(cell)) + 1);
}

export const countRowEntries = (row: Row): number =>
  cellsOf(row).filter((cell) => !isBlank(cell)).length;

const LONE_NUMBER = /^[ –—-]*(\d[\d_]+) *$/;
/** Matches `[23]` and the table cell `| 23 |`. */
const ENCLOSED_NUMBER = /^[\s\p{Ps}]*([1-9]{2}) *[\t\p{Pe}][\s,]*$/u;

export interface WrittenLog {
  readonly row: Row;
  readonly terms: TermLog;
  /** The command of each entry, where the text gives one. */
  readonly commands: readonly (string | undefined)[];
}

/** Parses rows into logs, skipping the first `margin` cells of each row. */
export function readLogs(
  rows: readonly Row[],
  margin: number,
): { logs: readonly WrittenLog[]; notes: LogParseNote[] } {
  const table = rows.map((row) => cellsOf(row).slice(margin));
  const loneNumbers = rows.map(({ body }) => LONE_NUMBER.exec(body)?.[1]);
  const firstTerms = table.flatMap(([first = ''], i) =>
    loneNumbers[i] ? [] : parseTermCell(first),
  );
  const notes: LogParseNote[] = [];
  const logs = rows.map((row, i) => {
    const cells = table[i] ?? [];
    const text = loneNumbers[i] ?? ENCLOSED_NUMBER.exec(row.body)?.[1];
    if (text === undefined || cells.length !== 1) return { row, terms: termsOf(row, cells) };
    // `112` is three entries, unless the number is enclosed, contains a 0 or is another log's first term.
    const isOneTerm = text.includes('0') || firstTerms.includes(Number(text));
    const kind = isOneTerm ? 'read-as-one-term' : 'read-as-digits';
    if (!notes.some((note) => note.kind === kind)) notes.push({ kind, text });
    return { row, terms: termsOf(row, isOneTerm ? [text] : text.split('')) };
  });
  return { logs: withCommands(logs), notes };
}

/** True if all logs count up from the same number, as indexes do. A bare `1 2` is too common to suggest that. */
export function mayBeIndexes(logs: readonly WrittenLog[]): boolean {
  const [first = 1] = logs.flatMap(({ terms }) => terms);
  const isLong = ({ row, terms }: WrittenLog): boolean =>
    !/\bt\d/i.test(row.body) && (terms.length > 2 || commandsIn(row).length > 1);
  const countsUp = ({ terms }: WrittenLog): boolean => terms.every((term, i) => term === first + i);
  return logs.every(countsUp) && logs.some(isLong);
}

/** Returns an error for a row that ends with a role or a current term, and otherwise null. */
function findStateAfterTerms(row: Row): LogParseError | null {
  const state = /^\W*t?\d/i.test(row.body) && STATE_AFTER_TERMS.exec(row.body)?.[1];
  return state ? new LogParseError('after-terms', row, state) : null;
}

function termsOf(row: Row, cells: readonly string[]): TermLog {
  // Digits typed beyond the entry limit merge into one large number. Accept it here, so that the error reports the
  // log's length.
  const terms = cells.map(parseTermCell);
  if (terms.length > LOG_QUESTION_LIMITS.maxEntries && terms.every((term) => term >= 1))
    return terms;
  const invalid = cells.find((cell) => !isBlank(cell) && !isTerm(cell));
  if (invalid !== undefined && isKnownTitle(invalid) && isFreeFormName(row.name))
    throw new LogParseError('unknown-title', row, row.name);
  if (invalid !== undefined)
    throw findStateAfterTerms(row) ?? new LogParseError('not-a-term', row, invalid);
  if (cells.some(isBlank)) throw new LogParseError('hole', row);
  return terms;
}

export const commandsIn = ({ body }: Row): readonly string[] => body.match(COMMAND) ?? [];

const termCountOf = ({ body }: Row) => body.replaceAll(COMMAND, '').match(/\d+/g)?.length ?? 0;
const isComplete = (row: Row) => commandsIn(row).length === termCountOf(row);

/** Rewrites `3 jmp` as `3(jmp)` if that gives every entry a command. Otherwise the word may be a remark. */
export function withBareCommandsMarked(rows: readonly Row[]): readonly Row[] {
  const marked = rows.map((row) => ({ ...row, body: row.body.replaceAll(BARE_COMMAND, '($1)') }));
  const isModel = (row: Row, i: number) => row.body !== rows[i]?.body && termCountOf(row) > 1;
  return marked.some(isModel) && marked.every(isComplete) && !rows.every(isComplete)
    ? marked
    : rows;
}

/** Adds the commands to the logs. Throws if only some entries have a command beside their term. */
function withCommands(logs: readonly Omit<WrittenLog, 'commands'>[]): readonly WrittenLog[] {
  const table = logs.map((log) => ({ ...log, commands: commandsIn(log.row) }));
  if (table.every(({ commands }) => commands.length === 0))
    return table.map((log) => ({ ...log, commands: log.row.commands ?? [] }));
  // Blame a row that departs from most others.
  const withSome = table.filter(({ commands }) => commands.length > 0);
  const misfit = table.find(({ commands, terms }) => commands.length !== terms.length);
  const unclear = misfit && 2 * withSome.length < table.length ? withSome[0] : misfit;
  if (unclear)
    throw findStateAfterTerms(unclear.row) ?? new LogParseError('unclear-commands', unclear.row);
  return table;
}

/** Nothing ends the command of `1:add`, so it may include a remark. */
const mayIncludeRemark = ({ body }: Row, command = ''): boolean =>
  / \p{Ps}/u.test(command) || (command.includes(' ') && body.endsWith(command));

const normalizeCommand = (written: string): string =>
  written.replaceAll(' ', '').replace(/<-|:?=/, '←');

/** True if no log has more than one command, which is in brackets after a space, as in `1 (slow)`. */
const mayBeRemarks = (logs: readonly WrittenLog[]): boolean =>
  logs.every(({ row }) => /^[^(]*(?: \(\p{L}[^(]*)?$/u.test(row.body)) &&
  logs.some(({ row }) => row.body.includes('('));

/** Reports the commands that may be remarks. They stay on their entries. */
export const notesForDoubtfulCommands = (logs: readonly WrittenLog[]): readonly LeftOutText[] =>
  mayBeRemarks(logs)
    ? logs.flatMap(({ row }, i) =>
        commandsIn(row).map((text) => ({ ...noteSkipped(text), row: i })),
      )
    : [];

/**
 * Finds the first two entries with the same index and term but different commands. Throws if the difference may be only
 * one of spelling, or if the commands may be remarks, as in `1 (slow)`.
 */
export function findDifferentCommands(logs: readonly WrittenLog[]): DifferentCommands | undefined {
  const firstByEntry = new Map<string, { server: number; command: string }>();
  for (const [server, { row, commands, terms }] of logs.entries()) {
    for (const [i, command] of commands.entries()) {
      if (command === undefined) continue;
      const entry = `${i} ${terms[i]}`;
      const first = firstByEntry.get(entry) ?? { server, command };
      firstByEntry.set(entry, first);
      const [one, other] = [normalizeCommand(first.command), normalizeCommand(command)];
      if (one === other) continue;
      const mayEndWithRemark =
        logs.some((log) => mayIncludeRemark(log.row, log.commands[i])) &&
        (one.startsWith(other) || other.startsWith(one));
      if (mayBeRemarks(logs) || mayEndWithRemark || looseCommand(one) === looseCommand(other))
        throw new LogParseError('unclear-commands', row);
      return { index: i + 1, servers: [first.server, server] };
    }
  }
  return undefined;
}
