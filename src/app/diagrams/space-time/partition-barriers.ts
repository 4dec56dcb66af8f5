import { greatest, min, range, sort } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import type { PartitionSpan } from '../../../teaching/explain/space-time-data.js';
import type { Box } from '../stage/geometry.js';
import { lineBoxIntersectionFraction, type LineSegment } from './collision-map.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/**
 * The centre and height of a partition's band, as fractions of the distance between lanes. Timers are drawn above it.
 */
const BAND_MIDDLE = 0.6;
const BAND_HEIGHT = 0.3;
const MAX_BAND_HEIGHT_EM = 1.3;

type Sides = PartitionSpan['groups'];

/**
 * Reorders the lanes so that servers on the same side of the `current` partition are adjacent. Within a side, lanes are
 * grouped by the other visible partitions, starting with the latest.
 */
export function sortLanesByPartitionSide(
  layout: SpaceTimeLayout,
  current: Sides,
  partitions: readonly PartitionSpan[],
): SpaceTimeLayout {
  if (partitions.length === 0) return layout;
  const { ids, middles } = layout;
  const inView = partitions.map(({ groups }) => groups).toReversed();
  const order = sort(inView, (sides) => sides.join('|') !== current.join('|'))
    .reduce(splitBySide, [ids])
    .flat();
  return { ...layout, middles: ids.map((id) => middles[order.indexOf(id)] ?? 0) };
}

/**
 * Splits each block of lanes by partition side. It tries the sides in forward and reverse order, and keeps the order
 * that allows more barriers to be drawn between sides.
 */
function splitBySide(blocks: Sides, sides: Sides): Sides {
  const notYetAdded = blocks.flat().filter((id) => !sides.flat().includes(id));
  const options = [sides, sides.toReversed()].map((ordered) =>
    blocks
      .flatMap((block) =>
        [...ordered, notYetAdded].map((side) => block.filter((id) => side.includes(id))),
      )
      .filter(({ length }) => length > 0),
  );
  return greatest(options, (option) => rowsAboveBarriers(option.flat(), sides).length) ?? blocks;
}

/**
 * Returns the rows under which a partition's barrier can be drawn. A barrier must not separate two lanes of the same
 * side.
 */
function rowsAboveBarriers(order: readonly NodeId[], sides: Sides): readonly number[] {
  const spans = sides.map((side) => ({
    first: order.findIndex((id) => side.includes(id)),
    last: order.findLastIndex((id) => side.includes(id)),
  }));
  return range(order.length).filter(
    (row) =>
      spans.some(({ last }) => last === row) &&
      spans.some(({ first }) => first > row) &&
      !spans.some(({ first, last }) => first <= row && row < last),
  );
}

/**
 * Returns the boxes of the barriers between the sides of each partition. If the lanes of two sides are interleaved,
 * they get no barrier, because messages within a side would cross it.
 */
export function partitionBarrierBoxes(
  partitions: readonly PartitionSpan[],
  { ids, middles, pitch, em }: SpaceTimeLayout,
  x: (time: number) => number,
): readonly Box[] {
  const height = Math.min(BAND_HEIGHT * pitch, MAX_BAND_HEIGHT_EM * em);
  const order = sort(ids, (id) => middles[ids.indexOf(id)]);
  return partitions.flatMap(({ from, to, groups }) =>
    rowsAboveBarriers(order, groups).map((row) => {
      const y = Math.min(...middles) + (row + BAND_MIDDLE) * pitch - height / 2;
      return { x: x(from), y, width: x(to) - x(from), height };
    }),
  );
}

/** The fraction of a line at which it first meets a band; null if it meets none. */
export function partitionCrossingFraction(line: LineSegment, bands: readonly Box[]): number | null {
  return min(bands, (band) => lineBoxIntersectionFraction(line, band)) ?? null;
}
