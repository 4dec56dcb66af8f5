import { range } from 'd3';
import type { Point } from '../geometry.js';
import type { PlacedStageMessage } from './message-placement.js';
import type { MovableBox } from './message-separation.js';

/**
 * Height of the area in which a message can be pressed, in em above and below its middle. It is never smaller than a
 * thumb needs.
 */
const HIT_AREA_EM = 1.6;
const MIN_HIT_AREA_PX = 22;

/**
 * The outline of the area in which a message can be pressed. It is a pill that ends halfway to each other message, so
 * it takes no press that is meant for a neighbour.
 */
export function hitAreaOf(
  { message, position, box }: PlacedStageMessage,
  all: readonly PlacedStageMessage[],
  em: number,
): readonly Point[] {
  const halfHeight = Math.max(MIN_HIT_AREA_PX, HIT_AREA_EM * em);
  const halfWidth = Math.max(halfHeight, message.size.halfWidth + 0.7 * em);
  const others = all.filter((other) => other.message !== message).map((other) => other.box);
  const { left, right, top, bottom } = roomAround(box, others);
  return pillOutline(halfWidth, halfHeight).map(({ x, y }) => ({
    x: Math.max(left, Math.min(right, position.x + x)),
    y: Math.max(top, Math.min(bottom, position.y + y)),
  }));
}

/**
 * Returns how far a box's clickable area may extend on each side. It ends halfway to each other box, along the axis on
 * which their gap is wider.
 */
function roomAround(
  box: MovableBox,
  others: readonly MovableBox[],
): Record<'left' | 'right' | 'top' | 'bottom', number> {
  const room = { left: -Infinity, right: Infinity, top: -Infinity, bottom: Infinity };
  for (const other of others) {
    const gapX = Math.abs(other.x - box.x) - box.halfWidth - other.halfWidth;
    const gapY = Math.abs(other.y - box.y) - box.halfHeight - other.halfHeight;
    if (gapX > gapY) {
      const reach = box.halfWidth + gapX / 2;
      if (other.x < box.x) room.left = Math.max(room.left, box.x - reach);
      else room.right = Math.min(room.right, box.x + reach);
    } else {
      const reach = box.halfHeight + gapY / 2;
      if (other.y < box.y) room.top = Math.max(room.top, box.y - reach);
      else room.bottom = Math.min(room.bottom, box.y + reach);
    }
  }
  return room;
}

/** Number of points at each end of a pill. */
const POINTS_PER_CAP = 9;

/** The outline of a pill around the origin, from half its width and half its height in px. */
function pillOutline(halfWidth: number, halfHeight: number): readonly Point[] {
  const cap = (side: 1 | -1) =>
    range(POINTS_PER_CAP).map((i) => {
      const angle = (i / (POINTS_PER_CAP - 1)) * Math.PI;
      return {
        x: side * (halfWidth - halfHeight + halfHeight * Math.sin(angle)),
        y: -side * halfHeight * Math.cos(angle),
      };
    });
  return [...cap(1), ...cap(-1)];
}
