import { range } from 'd3';
import type { Geometry, Point, Spot } from './geometry.js';

/** The path from one node to another: a quadratic curve, or a straight line if its control point is in the middle. */
export interface Lane {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/* All of these are in em. */
/** Messages keep to the right of the link, so a request and a reply never collide. */
const ASIDE = 0.72;
/** Gap between a ring and the end of a link. */
const GAP = 0.35;
/** Minimum distance of a link from the rings of other nodes. */
const CLEAR = 1.05;

/** Bends towards the middle of the ring that are tried, in em. */
const BENDS = range(0, 1.6, 0.1);
/** Number of points on a path that are checked for overlaps with other rings. */
const LOOKS = 20;

/** Runs from rim to rim. The link is drawn on it. */
export function axisBetween(geometry: Geometry, a: Point, b: Point): Lane {
  return between(geometry, a, b, 0);
}

/** The path of a message, beside the link. */
export function laneBetween(geometry: Geometry, from: Point, to: Point): Lane {
  return between(geometry, from, to, ASIDE * geometry.em);
}

function between(geometry: Geometry, a: Point, b: Point, aside: number): Lane {
  const gapAt = ({ size }: Partial<Spot>) => (size ?? geometry).reach + GAP * geometry.em;
  const [start, end] = [gapAt(a), gapAt(b)];
  const d = direction(a, b);
  const beside = { x: -d.y * aside, y: d.x * aside };
  const from = { x: a.x + d.x * start + beside.x, y: a.y + d.y * start + beside.y };
  const to = { x: b.x - d.x * end + beside.x, y: b.y - d.y * end + beside.y };
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const { centre } = geometry;
  const bend = bendBetween(geometry, a, b);
  return {
    from,
    control: {
      x: middle.x + bend * (centre.x - middle.x),
      y: middle.y + bend * (centre.y - middle.y),
    },
    to,
  };
}

/** A path that would cross a third node bends inwards around it, never outwards, where the labels are. */
function bendBetween({ spots, centre, reach, em }: Geometry, a: Point, b: Point): number {
  const others = spots.filter((spot) => !isAt(spot, a) && !isAt(spot, b));
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const isClear = (bend: number) => {
    const control = {
      x: middle.x + bend * (centre.x - middle.x),
      y: middle.y + bend * (centre.y - middle.y),
    };
    return range(1, LOOKS).every((i) => {
      const { x, y } = pointOn({ from: a, control, to: b }, i / LOOKS);
      return others.every((other) => Math.hypot(other.x - x, other.y - y) > reach + CLEAR * em);
    });
  };
  return BENDS.find(isClear) ?? 0;
}

const isAt = (spot: Spot, { x, y }: Point) => spot.x === x && spot.y === y;

export function direction(a: Point, b: Point): Point {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

/** The point at a fraction `t` of the lane, and the direction of travel there in degrees. */
export function pointOn(
  { from, control, to }: Lane,
  t: number,
): Point & { readonly angle: number } {
  const s = 1 - t;
  const dx = s * (control.x - from.x) + t * (to.x - control.x);
  const dy = s * (control.y - from.y) + t * (to.y - control.y);
  return {
    x: s * s * from.x + 2 * s * t * control.x + t * t * to.x,
    y: s * s * from.y + 2 * s * t * control.y + t * t * to.y,
    angle: (Math.atan2(dy, dx) * 180) / Math.PI,
  };
}

/** The first part of a lane, up to a fraction `t`, as SVG path data. */
export function pathTo({ from, control, to }: Lane, t: number): string {
  const mid = { x: from.x + (control.x - from.x) * t, y: from.y + (control.y - from.y) * t };
  const end = pointOn({ from, control, to }, t);
  return `M${round(from.x)},${round(from.y)}Q${round(mid.x)},${round(mid.y)} ${round(end.x)},${round(end.y)}`;
}

/** Number of straight pieces in a bent lane. */
const PIECES = 16;

/**
 * The same as points of an SVG polyline, for text that changes on every frame. Path data is a style property, which
 * the browser would have to resolve again each time.
 */
export function pointsTo(lane: Lane, t: number): string {
  const pieces = isStraight(lane) ? 1 : PIECES;
  return listed(range(pieces + 1).map((i) => pointOn(lane, (t * i) / pieces)));
}

/** Formats points for the SVG attribute. */
export function listed(points: readonly Point[]): string {
  return points.map(({ x, y }) => `${round(x)},${round(y)}`).join(' ');
}

/** The point at an angle in degrees, clockwise from 12 o'clock, on a ring around the origin. */
export function onRing(ring: number, degrees: number): Point {
  const angle = (degrees * Math.PI) / 180;
  return { x: ring * Math.sin(angle), y: -ring * Math.cos(angle) };
}

function isStraight({ from, control, to }: Lane): boolean {
  return control.x === (from.x + to.x) / 2 && control.y === (from.y + to.y) / 2;
}

/** Rounds to a tenth of a pixel, beyond which nothing is visible. */
export function round(length: number): number {
  return Math.round(length * 10) / 10;
}
