import { pairs } from 'd3';
import type { PartitionSpan } from '../../../teaching/explain/space-time-data.js';
import type { Box } from '../stage/geometry.js';
import type { LineSegment } from './collision-map.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/** The middle of a band and its height, as fractions of the distance between lanes. The timers hang above it. */
const BAND_MIDDLE = 0.6;
const BAND_HEIGHT = 0.3;
const MAX_BAND_HEIGHT_EM = 1.3;

/** A band between each two neighbouring lanes that a partition separates. Every cut-off message has to cross one. */
export function partitionBarrierBoxes(
  partitions: readonly PartitionSpan[],
  { ids, middles, pitch, em }: SpaceTimeLayout,
  x: (time: number) => number,
): readonly Box[] {
  const height = Math.min(BAND_HEIGHT * pitch, MAX_BAND_HEIGHT_EM * em);
  return partitions.flatMap(({ from, to, groups }) =>
    pairs(ids).flatMap(([upper, lower], i) => {
      if (groups.some((group) => group.includes(upper) && group.includes(lower))) return [];
      const y = (middles[i] ?? 0) + BAND_MIDDLE * pitch - height / 2;
      return [{ x: x(from), y, width: x(to) - x(from), height }];
    }),
  );
}

/** The fraction of a line at which it first meets a band; null if it meets none. */
export function lineFractionAtPartition(
  { from, to }: LineSegment,
  bands: readonly Box[],
): number | null {
  const fractions = bands.flatMap(({ x, y, width, height }) => {
    const fraction = ((to.y > from.y ? y : y + height) - from.y) / (to.y - from.y);
    const at = from.x + fraction * (to.x - from.x);
    return fraction >= 0 && fraction <= 1 && at >= x && at <= x + width ? [fraction] : [];
  });
  return fractions.length === 0 ? null : Math.min(...fractions);
}
