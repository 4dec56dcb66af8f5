import type { Box, Point, StageGeometry } from '../geometry.js';

/** A box that can be pushed aside: its middle and half its size, in px. */
export interface MovableBox {
  x: number;
  y: number;
  readonly halfWidth: number;
  readonly halfHeight: number;
}

/** The parts of the stage that stay where they are: its edges, the discs, and boxes with text. */
export interface StageObstacles {
  readonly geometry: StageGeometry;
  readonly texts: readonly Box[];
}

/** Free space between two things, in em. */
export const SEPARATION_EM = 0.2;

/** The distance between two boxes in px, along the axis on which it is larger; negative if they overlap. */
export function gapBetween(a: MovableBox, b: MovableBox): number {
  return Math.max(
    Math.abs(a.x - b.x) - a.halfWidth - b.halfWidth,
    Math.abs(a.y - b.y) - a.halfHeight - b.halfHeight,
  );
}

/**
 * Moves two boxes apart until they are `gap` px from each other. `a` moves by the fraction `share` of the distance. The
 * direction is biased towards the unit vector `side`, so that it does not flip when one box passes through the other's
 * centre.
 */
export function pushApart(
  a: MovableBox,
  b: MovableBox,
  gap: number,
  share: number,
  side: Point,
): void {
  const width = a.halfWidth + b.halfWidth + gap;
  const height = a.halfHeight + b.halfHeight + gap;
  const dx = a.x - b.x;
  const dy = a.y - b.y;
  const depth = 1 - Math.max(Math.abs(dx) / width, Math.abs(dy) / height);
  if (depth <= 0) return;
  const x = dx + side.x * depth * width;
  const y = dy + side.y * depth * height || Number.EPSILON;
  const stretch = 1 / Math.max(Math.abs(x) / width, Math.abs(y) / height);
  const moveX = x * stretch - dx;
  const moveY = y * stretch - dy;
  a.x += share * moveX;
  a.y += share * moveY;
  b.x -= (1 - share) * moveX;
  b.y -= (1 - share) * moveY;
}

/**
 * Moves a box off the texts, leaning towards `sideOf` each text, and out of a circle with the given radius around each
 * server. It stays on the stage.
 */
export function pushOffObstacles(
  box: MovableBox,
  { geometry: { spots, width, height, em }, texts }: StageObstacles,
  radius: number,
  sideOf: (text: MovableBox) => Point,
): void {
  for (const text of texts) {
    const obstacle = movableBoxOf(text);
    pushApart(box, obstacle, SEPARATION_EM * em, 1, sideOf(obstacle));
  }
  for (const spot of spots) {
    const missing = radius - distanceToPoint(box, spot);
    if (missing <= 0) continue;
    const dx = box.x - spot.x;
    const dy = box.y - spot.y;
    const stretch = missing / (Math.hypot(dx, dy) || 1);
    box.x += dx * stretch;
    box.y += dy * stretch;
  }
  box.x = Math.max(box.halfWidth, Math.min(width - box.halfWidth, box.x));
  box.y = Math.max(box.halfHeight, Math.min(height - box.halfHeight, box.y));
}

/** The distance from a box to the nearest text or circle, in px; negative if they overlap. */
export function gapToObstacles(
  box: MovableBox,
  { geometry: { spots }, texts }: StageObstacles,
  radius: number,
): number {
  let gap = Infinity;
  for (const text of texts) gap = Math.min(gap, gapBetween(box, movableBoxOf(text)));
  for (const spot of spots) gap = Math.min(gap, distanceToPoint(box, spot) - radius);
  return gap;
}

export function movableBoxOf({ x, y, width, height }: Box): MovableBox {
  return { x: x + width / 2, y: y + height / 2, halfWidth: width / 2, halfHeight: height / 2 };
}

function distanceToPoint(box: MovableBox, { x, y }: Point): number {
  const dx = Math.max(0, Math.abs(box.x - x) - box.halfWidth);
  const dy = Math.max(0, Math.abs(box.y - y) - box.halfHeight);
  return Math.sqrt(dx * dx + dy * dy);
}
