import { binarySearch } from '../../../core/util/binary-search.js';

/** The positions of all log indexes in a row that does not scroll. */
export interface LogIndexScale {
  readonly columns: number;
  readonly compacted: number;
  /** Entries up to this index are only notches. */
  readonly squeezed: number;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
}

/* The limits for a column with a command, the narrowest visible notch, and a snapshot with a few values. */
const COLUMN_WIDTH_EM = { min: 3.2, max: 5.6 };
const NOTCH_WIDTH_EM = 0.8;
const SNAPSHOT_WIDTH_EM = 14;

/** If space is short, the `compacted` entries shrink first. Then the oldest others become notches. */
export function createLogIndexScale(
  columns: number,
  compacted: number,
  width: number,
  em: number,
): LogIndexScale {
  const column = Math.max(
    COLUMN_WIDTH_EM.min * em,
    Math.min(COLUMN_WIDTH_EM.max * em, width / columns),
  );
  const uncompacted = columns - compacted;
  const snapshotWidth = Math.min(
    compacted * column,
    Math.max(Math.min(SNAPSHOT_WIDTH_EM * em, width / 3), width - uncompacted * column),
  );
  // Half a px keeps rounding from squeezing a column that fits.
  const freeWidth = width - snapshotWidth + 0.5;
  const fittingColumns =
    (freeWidth - uncompacted * NOTCH_WIDTH_EM * em) / (column - NOTCH_WIDTH_EM * em);
  const fullColumns = Math.min(
    uncompacted,
    Math.floor(Math.max(fittingColumns, freeWidth / 2 / column)),
  );
  const squeezed = columns - fullColumns;
  const notch = (freeWidth - fullColumns * column) / Math.max(1, squeezed - compacted);
  return {
    columns,
    compacted,
    squeezed: fullColumns === uncompacted && snapshotWidth === compacted * column ? 0 : squeezed,
    x(index) {
      const countWithin = (from: number, to: number) => Math.max(0, Math.min(index, to) - from);
      return (
        (countWithin(0, compacted) * snapshotWidth) / Math.max(1, compacted) +
        countWithin(compacted, squeezed) * notch +
        countWithin(squeezed, columns) * column
      );
    },
  };
}

/** The index whose column contains an x position, or the nearest one. */
export const logIndexAtX = ({ columns, x }: LogIndexScale, px: number): number =>
  binarySearch(1, columns, (index) => x(index) > px);

/** The index whose right edge is nearest to an x position; 0 for the start of the row. */
export const nearestIndexBoundary = ({ columns, x }: LogIndexScale, px: number): number =>
  binarySearch(0, columns, (index) => (x(index) + x(index + 1)) / 2 > px);
