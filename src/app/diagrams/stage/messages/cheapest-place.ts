import { range } from 'd3';
import type { StageGeometry } from '../geometry.js';
import type { MovableBox } from './message-separation.js';

/** The spacing of the grid on which places are tried, in em. */
const GRID_EM = 0.3;

interface PlaceCosts {
  readonly ofDistance: (place: MovableBox) => number;
  /**
   * The cost of flaws such as overlaps. It is slow to compute and never negative, so it is skipped if the distance
   * already costs too much.
   */
  readonly ofFaults: (place: MovableBox) => number;
}

/** Finds the place for a box that has the lowest cost, on the stage and at most `reach` px away along each axis. */
export function findLowestCostBoxPosition(
  start: MovableBox,
  reach: number,
  { em, width, height }: StageGeometry,
  costs: PlaceCosts,
): { readonly box: MovableBox; readonly cost: number } {
  const { halfWidth, halfHeight } = start;
  const offsets = range(0, reach, GRID_EM * em).flatMap((offset) => [offset, -offset]);
  const coordinates = (middle: number, half: number, length: number): ReadonlySet<number> =>
    new Set(offsets.map((by) => Math.max(half + 1, Math.min(length - half - 1, middle + by))));
  const columns = coordinates(start.x, halfWidth, width);
  let best = { box: start, cost: Infinity };
  for (const y of coordinates(start.y, halfHeight, height)) {
    for (const x of columns) {
      const box = { x, y, halfWidth, halfHeight };
      const distanceCost = costs.ofDistance(box);
      if (distanceCost >= best.cost) continue;
      const cost = distanceCost + costs.ofFaults(box);
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best;
}
