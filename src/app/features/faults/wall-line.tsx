import { line, range } from 'd3';
import type { Box, Point } from '../../diagrams/stage/geometry.js';
import type { Wall } from './walls.js';

const through = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);

export function pathOf(walls: readonly Wall[]): string {
  return walls.map((wall) => through(wall)).join('');
}

/** Includes the margin beside a wall. */
const HALF = 8;

/** The space that walls take, as a row of boxes without gaps. */
export function boxesAlong(walls: readonly Wall[]): readonly Box[] {
  return walls.flatMap((wall) =>
    wall.slice(1).flatMap((to, i) => {
      const from = wall[i] as Point;
      const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / HALF);
      return range(steps + 1).map((step) => ({
        x: from.x + ((to.x - from.x) * step) / (steps || 1) - HALF,
        y: from.y + ((to.y - from.y) * step) / (steps || 1) - HALF,
        width: 2 * HALF,
        height: 2 * HALF,
      }));
    }),
  );
}

/** A wall is drawn as two lines, like the two slashes of a cut. */
export function WallLines({ walls }: { readonly walls: readonly Wall[] }) {
  const d = pathOf(walls);
  return d === '' ? null : (
    <g className="wall" aria-hidden="true">
      <path d={d} />
      <path className="gap" d={d} />
    </g>
  );
}
