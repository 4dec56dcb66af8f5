import { least, pairs } from 'd3';
import { textWidth } from '../../ui/text-width.js';
import { boxesCollide, type Box } from '../stage/geometry.js';
import {
  lineIntersectsBox,
  pointAlongLine,
  type CollisionMap,
  type LineSegment,
} from './collision-map.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/* All of these are in em. */
const FRAME = { height: 1.45, padding: 0.45 };
/** The distances from the line at which a label is tried. */
const GAPS = [0.7, 1.2, 1.8, 2.4, 3.2, 4];

/**
 * Places the framed label of the message that caused the current step. The label goes beside the message's line,
 * between two lanes, and as near to the receiver as possible. If no position is free, the label covers a lane rather
 * than a message's line or a box in `keepClear`.
 */
export function placeCauseLabel(
  text: string,
  line: LineSegment,
  { em, middles, width: right }: SpaceTimeLayout,
  collisions: CollisionMap,
  keepClear: readonly Box[],
  left: number,
): (Box & { readonly text: string }) | null {
  if (line.to.x < left || line.from.x > right) return null;
  const width = textWidth(text, em, 'bold') + 2 * FRAME.padding * em;
  const height = FRAME.height * em;
  const betweenLanes = pairs(middles.toSorted((a, b) => a - b))
    .map(([above, below]) => ((above + below) / 2 - line.from.y) / (line.to.y - line.from.y))
    .filter((fraction) => fraction > 0 && fraction <= 1)
    .toSorted((a, b) => b - a);
  const points = [...betweenLanes, 0.5, 0.25].map((fraction) => pointAlongLine(line, fraction));
  // The right side comes last, because the playhead and the reply are there.
  const places = [-1, 1].flatMap((side) =>
    points.flatMap(({ x, y }) =>
      GAPS.map((gap) => {
        const start = x + side * (gap * em + width / 2) - width / 2;
        const inView = Math.max(left, Math.min(right - width, start));
        return { x: inView, y: y - height / 2, width, height, text };
      }),
    ),
  );
  const faultsOf = (box: Box): number =>
    Number(!collisions.isFree(box)) +
    2 * Number(!collisions.isClearOfLines(box)) +
    4 * Number(lineIntersectsBox(line, box)) +
    8 * Number(keepClear.some((other) => boxesCollide(box, other)));
  const best = least(places, faultsOf) ?? null;
  if (best !== null) collisions.addBox(best);
  return best;
}
