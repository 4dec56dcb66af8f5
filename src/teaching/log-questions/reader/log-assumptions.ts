/* Handles entries that need an assumption: a placeholder at index 0, entries without terms, and doubtful numbers. */
import {
  ASSIGNMENT_COMMAND_REGEX,
  filledCellsOf,
  isBlank,
  RAFT_KEYWORD_REGEX,
  type WrittenLog,
} from './log-entries.js';
import { isPlainTermLabel } from './log-labels.js';
import {
  areConsecutiveNumbers,
  LogParseError,
  wordsOf,
  type Row,
  type RowsWithNotes,
  TERM_SEQUENCE_REGEX,
} from './log-rows.js';
import type { LogParseNote } from '../log-question.js';

/** Matches the start of `0 1 2`, `[_][1][2]` and `[nil, 1, 2]`. */
const PLACEHOLDER = /^\s*(?:\p{Ps} *)?(?<text>0|_|nil|null)(?:\p{Pe}|(?=[\s,]|$)) *[,\t]? */iu;

const withoutFirst = (row: Row): Row =>
  PLACEHOLDER.test(row.body) ? { ...row, body: row.body.replace(PLACEHOLDER, '') || '-' } : row;

/** Removes a placeholder that every log starts with, and with it the 0 of a row of indexes. */
export function withoutPlaceholders(rows: readonly Row[]): RowsWithNotes {
  const filled = rows.filter((row) => filledCellsOf(row).length > 0);
  const texts = filled.map(({ body }) => PLACEHOLDER.exec(body)?.groups?.['text']);
  const text = texts.at(-1);
  const hasOnlyIndexes = filled.length === 1 && areConsecutiveNumbers(filledCellsOf(filled[0]));
  if (text === undefined || texts.includes(undefined) || hasOnlyIndexes) return { rows, notes: [] };
  return { rows: rows.map(withoutFirst), notes: [{ kind: 'placeholder-skipped', text }] };
}

/** Matches `[add][mov]`, `a b c` and `[a, b, c]`. Words without brackets could be a sentence. */
const ENTRIES_WITHOUT_TERMS =
  /^(?:[\s,]*\[ *\p{L}+ *\])+[\s,]*$|^[\s,[]*(?:[a-z]\b[\s,]*)+\]?\s*$/iu;

const hasOnlyNames = (log: Row): boolean =>
  ENTRIES_WITHOUT_TERMS.test(log.body) && !wordsOf(log).some(isBlank);

/** Matches `E1` and `x=1`, whose numbers are not terms, unlike that of `t1`. */
const NUMBERED_ENTRY = new RegExp(
  String.raw`(?<![\p{L}\d])(?!t[ =_-]*\d|${RAFT_KEYWORD_REGEX})(?:(?:set )?${ASSIGNMENT_COMMAND_REGEX}|\p{L}+[_#-]?\d+|(?<=\[)\p{L}+(?: \d+)?(?=\]))`,
  'giu',
);

const lacksTerms = ({ body }: Row): boolean =>
  /\d/.test(body) && !/[\p{L}\d]/u.test(body.replaceAll(NUMBERED_ENTRY, ''));

/** Throws for a row such as `term: 1 2 1` beside entries without terms, because it may give their terms. */
export function checkNoRowOfEntryTerms(logs: readonly Row[], settings: readonly Row[]): void {
  const row = settings.find((one) => isPlainTermLabel(one.label) && filledCellsOf(one).length > 1);
  const filled = logs.filter((log) => filledCellsOf(log).length > 0);
  if (row && filled.length > 0 && filled.every((log) => lacksTerms(log) || hasOnlyNames(log)))
    throw new LogParseError('unclear-term-row', row);
}

function withTerms(log: Row): Row {
  const entries = wordsOf(log).map((name) => `1(${name})`);
  return { ...log, body: entries.join(' ') };
}

/**
 * Gives term 1 to entries that have only names. Throws if two logs differ at an index, because their terms then decide
 * every answer, or if the names have numbers, which could be meant as terms.
 */
export function withAssumedTerms(logs: readonly Row[]): RowsWithNotes {
  const filled = logs.filter((log) => filledCellsOf(log).length > 0);
  const numbered = filled.find(lacksTerms);
  if (numbered && filled.every((log) => lacksTerms(log) || hasOnlyNames(log)))
    throw new LogParseError('terms-missing', numbered);
  const [longest = []] = filled.map(wordsOf).toSorted((a, b) => b.length - a.length);
  if (longest.length < 2 || !filled.every(hasOnlyNames)) return { rows: logs, notes: [] };
  const different = filled.find((log) => wordsOf(log).some((name, i) => name !== longest[i]));
  if (different) throw new LogParseError('no-terms', different);
  const rows = logs.map((log) => (filled.includes(log) ? withTerms(log) : log));
  return { rows, notes: [{ kind: 'term-assumed' }] };
}

const LIST = /[\p{Ps}<][^\p{Ps}\p{Pe}<>]*[\p{Pe}>]/gu;
const listsIn = ({ body }: Row): readonly string[] => body.match(LIST) ?? [];

/** True for `3 [1, 2]` and `[] 3`. In `1 1 [2]`, the brackets may mark an entry, unless every log has brackets. */
function hasNumberBesideList(row: Row, _: number, rows: readonly Row[]): boolean {
  const [list, second] = listsIn(row);
  if (list === undefined || second !== undefined || !/\d/.test(row.body.replace(list, '')))
    return false;
  return !/^\D*\d+\D*$/.test(list) || rows.every((other) => listsIn(other).length > 0);
}

/** True if the rows have equally many cells, of which one has the logs, as in `S1,1 1 2,3` and `S1 1,1,2 3`. */
const haveColumnBesideLogs = (rows: readonly Row[]): boolean =>
  [/,(?! )/, /(?<!,) +/, / {2,}/].some((separator) => {
    const table = rows.map(({ body }) =>
      body
        .trim()
        .split(separator)
        .filter((cell) => /[\d-]/.test(cell)),
    );
    const withLogs = table.flatMap((cells) =>
      cells.flatMap((cell, i) => (TERM_SEQUENCE_REGEX.test(cell) ? i : [])),
    );
    const isRegular = table.every(({ length }) => length > 1 && length === table[0]!.length);
    return isRegular && withLogs.length > 1 && new Set(withLogs).size === 1;
  });

/** True if the first numbers of unnamed rows count up from `first`. */
const countsRows = (logs: readonly WrittenLog[], first: number): boolean =>
  logs.length > 1 &&
  logs.some(({ row }) => wordsOf(row).length > 1) &&
  logs.every(
    ({ row, terms, commands }, i) =>
      row.label === '' && commands.length === 0 && terms[0] === i + first,
  );

/**
 * True if every row starts with its highest number, as it would with a current term, and some row then falls. A row
 * with one number is no evidence, so two longer rows are needed.
 */
const startsWithHighest = (logs: readonly WrittenLog[]): boolean =>
  logs.filter(({ terms }) => terms.length > 1).length > 1 &&
  logs.every(({ terms }) => terms[0] === Math.max(...terms)) &&
  logs.some(({ terms: [first = 0, second = first] }) => first > second);

const isPair = ({ row, terms }: WrittenLog): boolean =>
  terms.length === 2 && listsIn(row).length === 1 && !/\d/.test(row.body.replaceAll(LIST, ''));

/** Throws if a number stands apart from a log, because it may or may not be an entry. */
export function notesForDoubtfulNumbers(logs: readonly WrittenLog[]): readonly LogParseNote[] {
  const plain = logs.filter(({ terms, commands }) => terms.length > 0 && commands.length === 0);
  const rows = plain.map(({ row }) => row);
  const beside =
    rows.find(hasNumberBesideList) ?? (haveColumnBesideLogs(rows) ? rows[0] : undefined);
  if (beside) throw new LogParseError('number-beside-list', beside);
  if (plain.length > 0 && plain.every(isPair)) return [{ kind: 'pairs-as-logs' }];
  // A first row that counts 1, 2, 3 may have been read as a row of indexes.
  const isNumbered = countsRows(logs, 1) || countsRows(logs, 2);
  return isNumbered || startsWithHighest(logs) ? [{ kind: 'first-column-as-terms' }] : [];
}
