import { firstWhere } from '../../../core/util/binary-search.js';

/** The positions of all log indexes in a row that does not scroll. */
export interface Scale {
  readonly columns: number;
  readonly folded: number;
  /** Entries up to this index are only notches. */
  readonly squeezed: number;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
}

/* The limits for a column with a command, the narrowest visible notch, and a snapshot with a few values. */
const COLUMN = { least: 3.2, most: 5.6 };
const NOTCH = 0.8;
const BLOCK = 14;

/** If space is short, the `compacted` entries shrink first. Then the oldest others become notches. */
export function scaleOf(columns: number, folded: number, width: number, em: number): Scale {
  const column = Math.max(COLUMN.least * em, Math.min(COLUMN.most * em, width / columns));
  const rest = columns - folded;
  const block = Math.min(
    folded * column,
    Math.max(Math.min(BLOCK * em, width / 3), width - rest * column),
  );
  // Half a px keeps rounding from squeezing a column that fits.
  const room = width - block + 0.5;
  const beside = (room - rest * NOTCH * em) / (column - NOTCH * em);
  const whole = Math.min(rest, Math.floor(Math.max(beside, room / 2 / column)));
  const squeezed = columns - whole;
  const notch = (room - whole * column) / Math.max(1, squeezed - folded);
  return {
    columns,
    folded,
    squeezed: whole === rest && block === folded * column ? 0 : squeezed,
    x(index) {
      const within = (from: number, to: number) => Math.max(0, Math.min(index, to) - from);
      return (
        (within(0, folded) * block) / Math.max(1, folded) +
        within(folded, squeezed) * notch +
        within(squeezed, columns) * column
      );
    },
  };
}

/** The index whose column contains an x position, or the nearest one. */
export const indexAt = ({ columns, x }: Scale, px: number): number =>
  firstWhere(1, columns, (index) => x(index) > px);

/** The index whose right edge is nearest to an x position; 0 for the start of the row. */
export const edgeAt = ({ columns, x }: Scale, px: number): number =>
  firstWhere(0, columns, (index) => (x(index) + x(index + 1)) / 2 > px);
