/*
 * Detects spreadsheet titles. They are padded with empty cells, so `Report,,,` looks like a server with an empty log.
 */
import {
  haveSameNamingStyle,
  isFollower,
  isFreeFormName,
  normalizeServerLabel,
} from './log-labels.js';
import { isRoleName } from './log-names.js';
import { isTitle } from './log-remarks.js';
import { isEmpty, isHeading } from './log-row-kinds.js';
import { rowOf, type Row } from './log-rows.js';

const EMPTY_CELLS = /[,;][\s,;]*$/;
const withoutEmptyCells = (row: Row): Row =>
  rowOf({ ...row, text: row.text.replace(EMPTY_CELLS, '') });

/**
 * True if a row could be a title: words followed by empty cells. Roles do not count, and neither do names in a series
 * such as `host-0`, `host-1`.
 */
function mayBeTitle(row: Row, rows: readonly Row[]): boolean {
  const { text, label, name } = row;
  if (!EMPTY_CELLS.test(text) || isRoleName(name) || isFollower(label)) return false;
  const isInSeries =
    name !== '' &&
    !isFreeFormName(name) &&
    rows.some((other) => other !== row && haveSameNamingStyle(name, other.name));
  return !isInSeries && isTitle(withoutEmptyCells(row), []);
}

/** Separates the padded titles at the top from the other rows. A row that may be an empty log is not a title. */
export function splitOffSheetTitles(rows: readonly Row[]): {
  titles: readonly Row[];
  rows: readonly Row[];
} {
  const start = rows.findIndex((row) => !isEmpty(row) && !mayBeTitle(row, rows));
  const first = rows[start];
  if (first === undefined) return { titles: [], rows };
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
    titles: titles.map(withoutEmptyCells),
    rows: rows.filter((row) => !titles.includes(row)),
  };
}
