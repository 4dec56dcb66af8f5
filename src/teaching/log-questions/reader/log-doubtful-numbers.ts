/* Finds numbers that were read as the terms of entries, although the shape of the text suggests another meaning. */
import type { LogParseNote } from '../log-question.js';
import type { WrittenLog } from './log-entries.js';
import { wordsOf } from './log-rows.js';

const LIST = String.raw`[\p{Ps}<][^\p{Ps}\p{Pe}<>]*[\p{Pe}>]`;
/** Matches `3 [1, 2]` and `[1, 2] 3`. */
const NUMBER_BESIDE_LIST = new RegExp(
  String.raw`^[\s,]*(?:t?\d+[\s,]*${LIST}|${LIST}[\s,]*t?\d+)[\s,]*$`,
  'iu',
);
const ONE_LIST = new RegExp(String.raw`^[\s,]*${LIST}[\s,]*$`, 'u');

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

export function notesForDoubtfulNumbers(logs: readonly WrittenLog[]): readonly LogParseNote[] {
  const plain = logs.filter(({ terms, commands }) => terms.length > 0 && commands.length === 0);
  const beside = plain.find(({ row }) => NUMBER_BESIDE_LIST.test(row.body));
  if (beside !== undefined) return [{ kind: 'number-beside-list', text: beside.row.text }];
  if (
    plain.length > 0 &&
    plain.every(({ row, terms }) => terms.length === 2 && ONE_LIST.test(row.body))
  )
    return [{ kind: 'pairs-as-logs' }];
  // A first row that counts 1, 2, 3 may have been read as a row of indexes.
  const isNumbered = countsRows(logs, 1) || countsRows(logs, 2);
  return isNumbered || startsWithHighest(logs) ? [{ kind: 'first-column-as-terms' }] : [];
}
