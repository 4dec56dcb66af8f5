import { range } from 'd3';
import type { Box, StageGeometry, Point } from '../geometry.js';
import { pointOnLane, type MessageLane } from './message-lanes.js';

/** The size of a shape around its centre in px: half its width, half its height, and its corner radius. */
export interface MessageShapeSize {
  readonly halfWidth: number;
  readonly halfHeight: number;
  readonly cornerRadius: number;
}

/** The distances from a glyph to the base and the tip of its arrowhead, in the glyph's px. */
export const ARROWHEAD_OFFSETS_PX = { gap: 3, tip: 10 };

/** The radius and overhang of the count badge on a glyph's upper right corner, in the glyph's px. */
export const COUNT_BADGE_PX = { radius: 7, overhang: 6 };

/** In em: distance kept from a node behind a glyph, and from one in front of its arrowhead. */
const CLEARANCE_BEHIND_EM = 0.15;
const CLEARANCE_AHEAD_EM = 0.8;
/** The maximum fraction of a lane that a glyph may skip at each end, so that it still visibly moves. */
const MAX_END_FRACTION = 0.4;
const SEARCH_STEP = 0.01;
/** Steps of the search for a shape's border. */
const BORDER_SEARCH_ITERATIONS = 30;

export function scaleShapeSize(
  scale: number,
  { halfWidth, halfHeight, cornerRadius }: MessageShapeSize,
): MessageShapeSize {
  return {
    halfWidth: scale * halfWidth,
    halfHeight: scale * halfHeight,
    cornerRadius: scale * cornerRadius,
  };
}

/** Distance in px from a point to a shape around the origin; negative inside it. */
export function signedDistanceToShape(
  { halfWidth, halfHeight, cornerRadius }: MessageShapeSize,
  { x, y }: Point,
): number {
  const [dx, dy] = [
    Math.abs(x) - halfWidth + cornerRadius,
    Math.abs(y) - halfHeight + cornerRadius,
  ];
  return (
    Math.hypot(Math.max(0, dx), Math.max(0, dy)) + Math.min(0, Math.max(dx, dy)) - cornerRadius
  );
}

/** Distance in px from a shape's centre to its border, in a direction given in degrees; rounded to a tenth. */
export function centerToBorderDistance(extent: MessageShapeSize, degrees: number): number {
  const angle = (degrees * Math.PI) / 180;
  const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
  // Starts outside the shape and moves inwards by the free distance each time.
  return range(BORDER_SEARCH_ITERATIONS).reduce(
    (at) => at - signedDistanceToShape(extent, { x: at * dx, y: at * dy }),
    extent.halfWidth + extent.halfHeight,
  );
}

/** The box around a shape, its arrowhead and its badge. */
export function messageBoundingBox(
  { halfWidth, halfHeight }: MessageShapeSize,
  { x, y, angle }: Point & { readonly angle: number },
  arrowLength: number,
  badgeOverhang = 0,
): Box {
  const [dx, dy] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
  const edge = Math.min(halfWidth / Math.abs(dx), halfHeight / Math.abs(dy)) + arrowLength;
  const [right, left] = [
    Math.max(halfWidth + badgeOverhang, edge * dx),
    Math.max(halfWidth, -edge * dx),
  ];
  const [down, above] = [
    Math.max(halfHeight, edge * dy),
    Math.max(halfHeight + badgeOverhang, -edge * dy),
  ];
  return { x: x - left, y: y - above, width: left + right, height: above + down };
}

/**
 * Returns the range of a lane in which a glyph covers neither node's ring, as two fractions of the lane's length. If
 * the lane is too short for the glyph, returns the lane's middle part.
 */
export function unobstructedLaneRange(
  lane: MessageLane,
  [from, to]: readonly [Point, Point],
  extent: MessageShapeSize,
  { outerRadius, em }: Pick<StageGeometry, 'outerRadius' | 'em'>,
): readonly [first: number, last: number] {
  const isClear = (t: number, node: Point, room: number) => {
    const { x, y } = pointOnLane(lane, t);
    return (
      signedDistanceToShape(extent, { x: node.x - x, y: node.y - y }) >= outerRadius + room * em
    );
  };
  const fractions = range(0, MAX_END_FRACTION, SEARCH_STEP);
  const first = fractions.find((t) => isClear(t, from, CLEARANCE_BEHIND_EM));
  const last = fractions.find((t) => isClear(1 - t, to, CLEARANCE_AHEAD_EM));
  return [first ?? MAX_END_FRACTION, 1 - (last ?? MAX_END_FRACTION)];
}
