import { range } from 'd3';
import type { Box, Geometry, Point } from './geometry.js';
import { pointOn, type Lane } from './lanes.js';

/** The size of a shape around its centre in px: half its width, half its height, and its corner radius. */
export interface Extent {
  readonly aside: number;
  readonly up: number;
  readonly corner: number;
}

/** In em: distance kept from a node behind a glyph, and from one in front of its arrowhead. */
const BEHIND = 0.15;
const AHEAD = 1.15;
/**
 * Maximum fraction of the lane that can stay free at an end, since the glyph's movement must remain visible; and the
 * step size of the search.
 */
const MOST = 0.4;
const STEP = 0.01;
/** Steps of the search for a shape's border. */
const STEPS = 30;

export function times(scale: number, { aside, up, corner }: Extent): Extent {
  return { aside: scale * aside, up: scale * up, corner: scale * corner };
}

/** Distance in px from a point to a shape around the origin; negative inside it. */
export function outside({ aside, up, corner }: Extent, { x, y }: Point): number {
  const [dx, dy] = [Math.abs(x) - aside + corner, Math.abs(y) - up + corner];
  return Math.hypot(Math.max(0, dx), Math.max(0, dy)) + Math.min(0, Math.max(dx, dy)) - corner;
}

/** Distance in px from a shape's centre to its border, in a direction given in degrees; rounded to a tenth. */
export function edgeOf(extent: Extent, degrees: number): number {
  const angle = (degrees * Math.PI) / 180;
  const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
  // Starts outside the shape and moves inwards by the free distance each time.
  return range(STEPS).reduce(
    (at) => at - outside(extent, { x: at * dx, y: at * dy }),
    extent.aside + extent.up,
  );
}

/** The box around a shape and its arrowhead. */
export function boxOn(
  { aside, up }: Extent,
  { x, y, angle }: Point & { readonly angle: number },
  ahead: number,
): Box {
  const [dx, dy] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
  const edge = Math.min(aside / Math.abs(dx), up / Math.abs(dy)) + ahead;
  const [right, left] = [Math.max(aside, edge * dx), Math.max(aside, -edge * dx)];
  const [down, above] = [Math.max(up, edge * dy), Math.max(up, -edge * dy)];
  return { x: x - left, y: y - above, width: left + right, height: above + down };
}

/**
 * The part of a lane on which a glyph moves, as two fractions of its length. Outside it, the glyph would cover the
 * rings of the nodes. Null if the lane is too short for the glyph.
 */
export function clearWay(
  lane: Lane,
  [from, to]: readonly [Point, Point],
  extent: Extent,
  { reach, em }: Pick<Geometry, 'reach' | 'em'>,
): readonly [first: number, last: number] | null {
  const isClear = (t: number, node: Point, room: number) => {
    const { x, y } = pointOn(lane, t);
    return outside(extent, { x: node.x - x, y: node.y - y }) >= reach + room * em;
  };
  const shares = range(0, MOST, STEP);
  const first = shares.find((t) => isClear(t, from, BEHIND));
  const last = shares.find((t) => isClear(1 - t, to, AHEAD));
  return first === undefined || last === undefined ? null : [first, 1 - last];
}
