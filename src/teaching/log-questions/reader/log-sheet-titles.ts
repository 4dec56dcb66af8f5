/*
 * Detects spreadsheet titles. They are padded with empty cells, so `Report,,,` looks like a server with an empty log.
 */
import { isFollower, isFreeFormName, normalizeServerLabel, styleOf } from './log-labels.js';
import { isRoleName } from './log-names.js';
import { isTitle } from './log-remarks.js';
import { isHeading } from './log-row-kinds.js';
import {
  isEmpty,
  noteSkipped,
  repeatedIn,
  rowOf,
  type Row,
  type RowsWithNotes,
} from './log-rows.js';

const EMPTY_CELLS = /(?<![\s,;])\s*[,;][\s,;]*$/;
const withoutEmptyCells = (row: Row): Row =>
  rowOf({ ...row, text: row.text.replace(EMPTY_CELLS, '') });

/**
 * True if a row could be a title: words followed by empty cells. Roles do not count, and neither do names in a series
 * such as `host-0`, `host-1`.
 */
function mayBeTitle(row: Row, sharedStyles: ReadonlySet<string>): boolean {
  const { text, label, name } = row;
  if (!EMPTY_CELLS.test(text) || isRoleName(name) || isFollower(label)) return false;
  const isInSeries = name !== '' && !isFreeFormName(name) && sharedStyles.has(styleOf(row));
  return !isInSeries && isTitle(withoutEmptyCells(row), []);
}

/** Separates the padded titles at the top from the other rows. A row that may be an empty log is not a title. */
export function splitOffSheetTitles(rows: readonly Row[]): RowsWithNotes {
  const sharedStyles = repeatedIn(rows.map(styleOf));
  const start = rows.findIndex((row) => !isEmpty(row) && !mayBeTitle(row, sharedStyles));
  const first = rows[start];
  if (first === undefined) return { rows, notes: [] };
  const top = rows.slice(0, start);
  const table = rows.slice(start, rows.findLastIndex((row) => !isEmpty(row)) + 1);
  const startsTable =
    isHeading(first) ||
    first.label === '' ||
    /^(?:\D*[01]|a)$/.test(normalizeServerLabel(first.name));
  // If servers have names like Alice and Bob, a title looks like a name, so require an empty row below the title.
  const gap = table.length > 1 && !table.some(isEmpty) ? top.findLastIndex(isEmpty) : -1;
  const titles = top.filter(
    (row, i) =>
      !isEmpty(row) && (startsTable || (i < gap && isFreeFormName(first.name)) || row.label === ''),
  );
  return {
    notes: titles.map((title) => noteSkipped(withoutEmptyCells(title).text)),
    rows: rows.filter((row) => !titles.includes(row)),
  };
}
