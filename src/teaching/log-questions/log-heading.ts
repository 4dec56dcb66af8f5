/* The heading of a table lists its indexes, or names the column of the logs. */
import { cellsOf, isBlank } from './log-entries.js';
import { withLabelsJoined } from './log-names.js';
import type { LogNote } from './log-question.js';
import { isIndexLabel } from './log-row-kinds.js';
import { UnreadableLogs, wordsOf, type Row } from './log-rows.js';

const LOG_COLUMN = /^(?:logs?|terms|entries|日志)$/i;
const SECOND_NAME = /^\D*2\W?$|^\W?b\W?$/i;
const ONLY_NUMBERS = /^ *\d[\d ]*$/;

const countsUp = (cells: readonly string[]) =>
  cells.length > 0 &&
  cells.every((cell, i) => /^\d/.test(cell) && Number(cell) === Number(cells[0]) + i);
const areNamed = (logs: readonly Row[]) => logs.every(({ label }) => label !== '');
const lengthOf = (log: Row) => cellsOf(log).filter((cell) => !isBlank(cell)).length;

/** A first row without a label is a heading if it counts up above named logs, and is as long as each. */
export function findUnlabelledHeading([first, ...rest]: readonly Row[]): Row | undefined {
  const logs = withLabelsJoined(rest);
  const [top] = logs;
  const hasOwnLine = top !== undefined && top.line !== first?.line;
  if (first?.label !== '' || !hasOwnLine) return undefined;
  const indexes = wordsOf(first);
  if (!countsUp(indexes) || logs.some((log) => lengthOf(log) > indexes.length)) return undefined;
  // Above S2, the row may be S1's log.
  if (areNamed(logs)) return SECOND_NAME.test(top.name) ? undefined : first;
  const minIndexes = first.body.includes('\t') ? 2 : 3;
  if (indexes.length >= minIndexes) throw new UnreadableLogs('indexes-or-log', first);
  return undefined;
}

/** Checks that the logs fit under the heading, and says how it was read. */
export function readHeading(heading: Row, logs: readonly Row[]): readonly LogNote[] {
  const columns = wordsOf(heading);
  if (LOG_COLUMN.test(columns.join(' ')) && areNamed(logs)) return [];
  if (!countsUp(columns)) throw new UnreadableLogs('other-columns', heading);

  const firstColumn = logs.map((log) => wordsOf(log)[0] ?? '');
  const mayNumberRows = !isIndexLabel(heading.label) || (logs.length > 1 && countsUp(firstColumn));
  if (mayNumberRows && !areNamed(logs)) throw new UnreadableLogs('no-name', logs[0] ?? heading);
  const late = logs.find((log) => logs.some((other) => startsLater(log, other)));
  if (late) throw new UnreadableLogs('hole', late);

  const first = Number(columns[0]);
  return [first === 1 ? { kind: 'header-skipped' } : { kind: 'indexes-shifted', first }];
}

const columnOf = ({ text, body }: Row) =>
  ONLY_NUMBERS.test(body) && text.endsWith(body.trim()) ? text.lastIndexOf(body.trim()) : NaN;

/** In a table that is aligned with spaces, a log that starts under a later index lacks its first entries. */
function startsLater(log: Row, other: Row): boolean {
  return log.label.length === other.label.length && columnOf(log) > columnOf(other) + 1;
}
