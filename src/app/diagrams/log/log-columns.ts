import { bisector, cumsum, pairs, range, sort, sum } from 'd3';

export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** The columns that all rows share. A column with more than one index shows collapsed entries. */
export interface LogColumns {
  readonly ranges: readonly IndexRange[];
  /** Returns the right edge of an index, in px. Collapsed entries share the width of their column. */
  readonly x: (index: number) => number;
  /** The commands at each index at which the logs disagree, if they may have to be shortened. */
  readonly rivals?: ReadonlyMap<number, readonly string[]>;
  /** True if long commands leave too little room to show every entry whole, with its term. */
  readonly isCrowded?: boolean;
  /** A string that identifies the layout, so that a row can skip rendering if it is unchanged. */
  readonly key: string;
}

/** The log indexes that decide which entries to collapse when the logs do not fit in their rows. */
export interface ImportantLogIndexes {
  /** Length of the longest log. */
  readonly length: number;
  /** The last index that snapshots have replaced in every log. */
  readonly compacted: number;
  /** Indexes that are never collapsed. */
  readonly pinned: readonly number[];
  /** Indexes after which a collapsed range should end if there is room, the most important first. */
  readonly breaks: readonly number[];
}

/** Widths of a cell in em. At the usual text size, `min` is the 24 px that WCAG 2.5.8 asks of a target. */
export const CELL_WIDTH_EM = { max: 6, besideFolds: 2.3, min: 1.72, figure: 1.15 } as const;
/** The paper's Figure 7 has 12 indexes. It is only recognizable whole, so a log of that length may shrink further. */
const FIGURE_LENGTH = 12;
/** The widths of a collapsed range and of a snapshot, in cells. They leave room for the labels. */
const SLOTS = { fold: 2, snapshot: 2 } as const;
/** If fewer cells than this would fit in a row, narrower cells are used. */
const MIN_SLOTS = 9;
const MIN_COLUMNS = 3;

/**
 * Fits the logs into `width` px: cells shrink first, then ranges of entries collapse. `opened` is the first index of
 * the range that the user expanded. The cost depends on the width, not on the length of the logs.
 */
export function layOutColumns(
  landmarks: ImportantLogIndexes,
  width: number,
  em: number,
  opened: number | null = null,
  minCellEm: number = CELL_WIDTH_EM.min,
): LogColumns {
  const { length, compacted } = landmarks;
  const countFitting = (cellEm: number) => Math.floor(width / em / cellEm);
  const tightest = countFitting(minCellEm);
  const slotsOf = ({ from, to }: IndexRange) =>
    Math.min(to - from + 1, to <= compacted ? SLOTS.snapshot : SLOTS.fold);
  const snapshot = compacted > 0 ? [{ from: 1, to: compacted }] : [];
  const needed = sum(snapshot, slotsOf) + length - compacted;
  if (needed <= Math.max(tightest, Math.min(FIGURE_LENGTH, countFitting(CELL_WIDTH_EM.figure)))) {
    const fewestColumns = Math.max(MIN_COLUMNS, Math.ceil(width / em / CELL_WIDTH_EM.max));
    const spare = Math.max(0, fewestColumns - needed);
    const cells = range(compacted + 1, length + spare + 1).map(singleIndex);
    return placeColumns([...snapshot, ...cells], slotsOf, width);
  }
  const capacity =
    opened === null
      ? Math.min(tightest, Math.max(countFitting(CELL_WIDTH_EM.besideFolds), MIN_SLOTS))
      : tightest;
  const ranges = foldToFit(landmarks, opened, capacity, slotsOf);
  // If even the pinned entries do not fit, collapsed ranges shrink to one cell and lose their labels.
  return placeColumns(
    ranges,
    sum(ranges, slotsOf) > Math.max(tightest, FIGURE_LENGTH) ? () => 1 : slotsOf,
    width,
  );
}

export const singleIndex = (index: number): IndexRange => ({ from: index, to: index });

/** Divides the logs into ranges that end at the given indexes. The snapshot is always one range. */
export function rangesBetween(
  { length, compacted }: ImportantLogIndexes,
  edges: readonly number[],
): readonly IndexRange[] {
  return pairs(
    sort(new Set([0, compacted, length, ...edges.filter((i) => i > compacted && i < length)])),
    (before, to) => ({ from: before + 1, to }),
  );
}

/**
 * Chooses which entries to collapse. It starts with those that must be visible, and adds detail while there is room.
 */
function foldToFit(
  landmarks: ImportantLogIndexes,
  opened: number | null,
  capacity: number,
  slotsOf: (column: IndexRange) => number,
): readonly IndexRange[] {
  const { length, compacted, pinned, breaks } = landmarks;
  const required = [1, ...pinned, ...(opened === null ? [] : [opened, opened + 1])];
  let edges = required.flatMap((index) => [index - 1, index]);
  const wanted = [
    ...(opened === null ? [] : range(opened + 2, opened + capacity)),
    ...breaks,
    ...range(length - 1, length - capacity, -1),
  ];
  for (const edge of wanted) {
    if (sum(rangesBetween(landmarks, [...edges, edge]), slotsOf) <= capacity)
      edges = [...edges, edge];
  }
  // Collapsing two entries would save no space.
  return rangesBetween(landmarks, edges).flatMap((column) =>
    column.to === column.from + 1 && column.to > compacted
      ? [singleIndex(column.from), singleIndex(column.to)]
      : column,
  );
}

/** Divides `width` px among the ranges, in proportion to their weights. */
export function placeColumns(
  ranges: readonly IndexRange[],
  weightOf: (column: IndexRange) => number,
  width: number,
): LogColumns {
  const weights = ranges.map(weightOf);
  const [ends, scale] = [cumsum(weights), width / sum(weights)];
  const byEnd = bisector(({ to }: IndexRange) => to);
  return {
    ranges,
    key: `${width} ${weights.join()} ${ranges.map(({ to }) => to).join()}`,
    x(index) {
      const i = byEnd.left(ranges, index);
      const column = ranges[i];
      if (column === undefined) return width;
      const share = Math.max(0, index - column.from + 1) / (column.to - column.from + 1);
      return ((ends[i - 1] ?? 0) + share * (weights[i] ?? 0)) * scale;
    },
  };
}

/** The position of some indexes in their row, in px. */
export function indexRangePixelBounds(
  { x }: Pick<LogColumns, 'x'>,
  { from, to }: IndexRange,
): { readonly left: number; readonly width: number } {
  return { left: x(from - 1), width: x(to) - x(from - 1) };
}
