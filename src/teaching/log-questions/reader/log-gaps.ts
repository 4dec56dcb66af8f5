/* Distinguishes indentation from missing entries. Ignoring a real gap would shift entries to other indexes. */
import { cellsOf, countRowEntries } from './log-entries.js';
import { LOG_QUESTION_LIMITS, type LogParseNote } from '../log-question.js';
import { LogParseError, wordsOf, type Row } from './log-rows.js';

const TAB_WIDTH = 8;

/** Finds the margin: the number of leading cells in every log that are only layout. Throws if it detects a gap. */
export function countLeadingLayoutCells(
  rows: readonly Row[],
  heading?: Row,
): { margin: number; notes: readonly LogParseNote[] } {
  const logs = rows.filter((row) => countRowEntries(row) > 0);
  const [top] = logs;
  if (!top) return { margin: 0, notes: [] };
  const margin = Math.min(...logs.map(marginOf));
  if (heading) {
    const withGap = startUnderLaterCell(logs, heading) ? top : findSpacedGap(logs, heading);
    if (withGap) throw new LogParseError('hole', withGap);
  }
  const mayBeGap = heading
    ? margin > emptyCellsOf(heading)
    : top.label !== '' && emptyCellsOf(top) > 0;
  return { margin, notes: mayBeGap ? [{ kind: 'margin-skipped' }] : [] };
}

const emptyCellsOf = ({ body }: Row) =>
  body.split(/,\t|[\t,]/).findIndex((cell) => cell.trim() !== '');

/**
 * Counts a row's leading layout cells. The dash is layout in `- 1 2` and `S1 - 1 2`, but a missing entry in `S1: - 2`.
 */
function marginOf(log: Row): number {
  const cells = cellsOf(log);
  const empty = cells.findIndex((cell) => cell !== '');
  const hasDash =
    /^[-–—]$/.test(cells[empty] ?? '') && /^(?: *|:)[-–—]\s/.test(log.text.slice(log.label.length));
  return hasDash ? empty + 1 : empty;
}

const firstCellOf = (row: Row) => emptyCellsOf(row) + (row.label === '' ? 0 : 1);

function startUnderLaterCell(logs: readonly Row[], heading: Row): boolean {
  // Allow one extra leading cell if the heading's label is long, because people then add a tab to align the other rows.
  const mayBeAligned = heading.label.length >= TAB_WIDTH && heading.body.includes('\t');
  const start = firstCellOf(heading) + (mayBeAligned ? 1 : 0);
  const end = start + wordsOf(heading).length;
  const fits = (log: Row) => firstCellOf(log) + countRowEntries(log) <= end;
  return logs.every((log) => emptyCellsOf(log) > 0 && firstCellOf(log) > start && fits(log));
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** The columns of a row's numbers, if spaces separate them. */
function spansOf({ text, body, indent }: Row): readonly Span[] {
  if (!/^[\dt [\]-]+$/i.test(body) || text.includes('\t')) return [];
  const offset = indent + text.lastIndexOf(body.trim());
  return [...body.trim().matchAll(/t?\d+/gi)].map(({ 0: number, index }) => ({
    start: offset + index,
    end: offset + index + number.length,
  }));
}

const startOf = (row: Row) => spansOf(row)[0]?.start ?? NaN;
const areApart = (a: Span, b: Span) => a.end < b.start || b.end < a.start;
const overlap = (a: Span, b: Span) => a.start < b.end && b.start < a.end;

/** Returns a log that skips an index column in a space-aligned table, if there is one. */
function findSpacedGap(logs: readonly Row[], heading: Row): Row | undefined {
  const indexes = spansOf(heading).slice(0, 2 * LOG_QUESTION_LIMITS.maxEntries);
  const labelsFit = logs.every(
    ({ indent, label }) => label === '' || indent + label.length + 1 < (indexes[0]?.start ?? NaN),
  );
  const skipsIndex = (log: Row) => {
    const terms = spansOf(log);
    const places = terms.map((term) => indexes.findIndex((index) => overlap(term, index)));
    const isAligned = !places.includes(-1) && (labelsFit || places[0] === 0);
    return (
      isAligned &&
      indexes
        .slice(0, places.at(-1) ?? 0)
        .some((index) => terms.every((term) => areApart(term, index)))
    );
  };
  // A pasted heading often loses its indent, so the logs are compared with each other too.
  const starts = logs.map((log) => ({
    log,
    width: log.label.length,
    column: startOf(log) - log.indent,
  }));
  const late = starts.find(({ width, column }) =>
    starts.some((other) => other.width === width && column > other.column + 1),
  );
  return logs.find(skipsIndex) ?? late?.log;
}
