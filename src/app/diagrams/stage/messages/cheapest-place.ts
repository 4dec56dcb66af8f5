import { range } from 'd3';
import type { StageGeometry } from '../geometry.js';
import type { MovableBox } from './message-separation.js';

/** The spacing of the grid on which places are tried, in em. */
const GRID_EM = 0.3;

/** One part of a position's cost. Only the first part may be negative. */
export type PositionCost = (place: MovableBox) => number;

/**
 * Finds the place for a box that has the lowest total cost, on the stage and at most `reach` px away along each axis. A
 * place is dropped as soon as it costs too much, so the costs that are quick to compute should come first.
 */
export function findLowestCostBoxPosition(
  start: MovableBox,
  reach: number,
  { em, width, height }: StageGeometry,
  costs: readonly PositionCost[],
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
      let cost = 0;
      for (const costOf of costs) {
        cost += costOf(box);
        if (cost >= best.cost) break;
      }
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best;
}
