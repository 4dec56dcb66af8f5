/* Finds numbers that were read as the terms of entries, although the shape of the text suggests another meaning. */
import type { LogParseNote } from '../log-question.js';
import type { WrittenLog } from './log-entries.js';
import { LogParseError, TERM_SEQUENCE_REGEX, wordsOf, type Row } from './log-rows.js';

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

/** Throws if a number stands apart from a log, because it may or may not be an entry. */
export function notesForDoubtfulNumbers(logs: readonly WrittenLog[]): readonly LogParseNote[] {
  const plain = logs.filter(({ terms, commands }) => terms.length > 0 && commands.length === 0);
  const rows = plain.map(({ row }) => row);
  const beside =
    rows.find(hasNumberBesideList) ?? (haveColumnBesideLogs(rows) ? rows[0] : undefined);
  if (beside) throw new LogParseError('number-beside-list', beside);
  if (
    plain.length > 0 &&
    plain.every(
      ({ row, terms }) =>
        terms.length === 2 &&
        listsIn(row).length === 1 &&
        !/\d/.test(row.body.replaceAll(LIST, '')),
    )
  )
    return [{ kind: 'pairs-as-logs' }];
  // A first row that counts 1, 2, 3 may have been read as a row of indexes.
  const isNumbered = countsRows(logs, 1) || countsRows(logs, 2);
  return isNumbered || startsWithHighest(logs) ? [{ kind: 'first-column-as-terms' }] : [];
}
