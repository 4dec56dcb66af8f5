import { line, range } from 'd3';
import type { Box, Point } from '../../diagrams/stage/geometry.js';
import type { PartitionWall } from './partition-wall-layout.js';

const polylinePath = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);

export function wallsToSvgPath(walls: readonly PartitionWall[]): string {
  return walls.map((wall) => polylinePath(wall)).join('');
}

/** Includes the margin beside a wall. */
const HALF_WIDTH_PX = 8;

/** The space that walls take, as a row of boxes without gaps. */
export function boxesCoveringWalls(walls: readonly PartitionWall[]): readonly Box[] {
  return walls.flatMap((wall) =>
    wall.slice(1).flatMap((to, i) => {
      const from = wall[i] as Point;
      const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / HALF_WIDTH_PX);
      return range(steps + 1).map((step) => ({
        x: from.x + ((to.x - from.x) * step) / (steps || 1) - HALF_WIDTH_PX,
        y: from.y + ((to.y - from.y) * step) / (steps || 1) - HALF_WIDTH_PX,
        width: 2 * HALF_WIDTH_PX,
        height: 2 * HALF_WIDTH_PX,
      }));
    }),
  );
}

/** A wall is drawn as two lines, like the two slashes of a cut. */
export function PartitionWallLines({ walls }: { readonly walls: readonly PartitionWall[] }) {
  const d = wallsToSvgPath(walls);
  return d === '' ? null : (
    <g className="wall" aria-hidden="true">
      <path d={d} />
      <path className="gap" d={d} />
    </g>
  );
}
