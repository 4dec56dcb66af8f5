import { bisector, cumsum, sum } from 'd3';

export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** The columns that all rows share. A column with more than one index is a fold or a snapshot. */
export interface LogColumns {
  readonly ranges: readonly IndexRange[];
  /** Returns the right edge of an index, in px. Folded entries share the width of their column. */
  readonly x: (index: number) => number;
  /** The first index whose cells show their commands, or Infinity. Older cells show only their terms. */
  readonly commandsFrom: number;
  /** The commands at each index at which the logs disagree. Shortened commands must still differ. */
  readonly rivals?: ReadonlyMap<number, readonly string[]>;
  /** A string that identifies the layout, so that a row can skip rendering if it is unchanged. */
  readonly key: string;
}

export const singleIndex = (index: number): IndexRange => ({ from: index, to: index });

/** Divides `width` px among the ranges, in proportion to their weights. */
export function placeColumns(
  ranges: readonly IndexRange[],
  weightOf: (column: IndexRange) => number,
  width: number,
  commandsFrom: number,
): LogColumns {
  const weights = ranges.map(weightOf);
  const [ends, scale] = [cumsum(weights), width / sum(weights)];
  const byEnd = bisector(({ to }: IndexRange) => to);
  return {
    ranges,
    commandsFrom,
    key: `${width} ${commandsFrom} ${weights.join()} ${ranges.map(({ to }) => to).join()}`,
    x(index) {
      const i = byEnd.left(ranges, index);
      const column = ranges[i];
      if (column === undefined) return width;
      const share = Math.max(0, index - column.from + 1) / (column.to - column.from + 1);
      return ((ends[i - 1] ?? 0) + share * (weights[i] ?? 0)) * scale;
    },
  };
}

export const findColumn = ({ ranges }: LogColumns, index: number): IndexRange | undefined =>
  ranges.find(({ from, to }) => from <= index && index <= to);

/** The position of some indexes in their row, in px. */
export function indexRangePixelBounds(
  { x }: Pick<LogColumns, 'x'>,
  { from, to }: IndexRange,
): { readonly left: number; readonly width: number } {
  return { left: x(from - 1), width: x(to) - x(from - 1) };
}
