/* Rewrites two habits of students' notes that need an assumption: a placeholder at index 0, and entries without terms. */
import {
  ASSIGNMENT_COMMAND_REGEX,
  filledCellsOf,
  isBlank,
  RAFT_KEYWORD_REGEX,
} from './log-entries.js';
import {
  areConsecutiveNumbers,
  LogParseError,
  wordsOf,
  type Row,
  type RowsWithNotes,
} from './log-rows.js';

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
