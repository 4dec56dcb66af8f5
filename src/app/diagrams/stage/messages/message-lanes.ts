import { range } from 'd3';
import type { StageGeometry, Point, NodePlacement } from '../geometry.js';

/** The path from one node to another: a quadratic curve, or a straight line if its control point is in the middle. */
export interface MessageLane {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/* All of these are in em. */
/** Messages keep to the right of the link, so a request and a reply never collide. */
export const LANE_OFFSET_EM = 0.72;
/** Gap between a ring and the end of a link. */
const LINK_END_GAP_EM = 0.35;
/** Minimum distance of a link from the rings of other nodes. */
const MIN_CLEARANCE_EM = 1.05;

/**
 * The maximum gap at each end of a link, as a fraction of its length. Between nodes that almost touch, more would
 * reverse the path.
 */
const MAX_END_GAP_FRACTION = 0.45;

/** The bends to try, as fractions of the way from a link's midpoint to the centre of the ring. */
const BENDS = range(0, 1.6, 0.1);
/** Number of points on a path that are checked for overlaps with other rings. */
const SAMPLE_COUNT = 20;

/** Returns the curve on which the link between two servers is drawn, from rim to rim. */
export function linkCurveBetween(geometry: StageGeometry, a: Point, b: Point): MessageLane {
  return curveBetween(geometry, a, b, 0);
}

/** The path of a message, beside the link. */
export function laneBetween(geometry: StageGeometry, from: Point, to: Point): MessageLane {
  return curveBetween(geometry, from, to, LANE_OFFSET_EM * geometry.em);
}

function curveBetween(geometry: StageGeometry, a: Point, b: Point, offset: number): MessageLane {
  const gap = Math.min(
    geometry.outerRadius + LINK_END_GAP_EM * geometry.em,
    MAX_END_GAP_FRACTION * Math.hypot(b.x - a.x, b.y - a.y),
  );
  const d = unitVector(a, b);
  const beside = { x: -d.y * offset, y: d.x * offset };
  const from = { x: a.x + d.x * gap + beside.x, y: a.y + d.y * gap + beside.y };
  const to = { x: b.x - d.x * gap + beside.x, y: b.y - d.y * gap + beside.y };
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

/**
 * Returns how far a path must bend to avoid other nodes. It only bends inwards, because the labels are outside the
 * ring.
 */
function bendBetween(
  { spots, centre, outerRadius, em }: StageGeometry,
  a: Point,
  b: Point,
): number {
  const others = spots.filter((spot) => !isAt(spot, a) && !isAt(spot, b));
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const isClear = (bend: number) => {
    const control = {
      x: middle.x + bend * (centre.x - middle.x),
      y: middle.y + bend * (centre.y - middle.y),
    };
    return range(1, SAMPLE_COUNT).every((i) => {
      const { x, y } = pointOnLane({ from: a, control, to: b }, i / SAMPLE_COUNT);
      return others.every(
        (other) => Math.hypot(other.x - x, other.y - y) > outerRadius + MIN_CLEARANCE_EM * em,
      );
    });
  };
  return BENDS.find(isClear) ?? 0;
}

const isAt = (spot: NodePlacement, { x, y }: Point) => spot.x === x && spot.y === y;

export function unitVector(a: Point, b: Point): Point {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

export function laneLength({ from, to }: MessageLane): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/** The point at a fraction `t` of the lane, and the direction of travel there in degrees. */
export function pointOnLane(
  { from, control, to }: MessageLane,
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
export function lanePathData({ from, control, to }: MessageLane, t: number): string {
  const mid = { x: from.x + (control.x - from.x) * t, y: from.y + (control.y - from.y) * t };
  const end = pointOnLane({ from, control, to }, t);
  return `M${roundToTenth(from.x)},${roundToTenth(from.y)}Q${roundToTenth(mid.x)},${roundToTenth(mid.y)} ${roundToTenth(end.x)},${roundToTenth(end.y)}`;
}

/** Number of straight pieces in a bent lane. */
const SEGMENT_COUNT = 16;

/**
 * Returns a lane up to the fraction `t` as SVG polyline points, skewed so that its end moves by `shift`. Use this for
 * lines that change on every frame: path data is a style property, which the browser would have to resolve each time.
 */
export function lanePolylinePoints(
  lane: MessageLane,
  t: number,
  shift: Point = { x: 0, y: 0 },
): string {
  const segments = isStraight(lane) ? 1 : SEGMENT_COUNT;
  return formatSvgPoints(
    range(segments + 1).map((i) => pointOnTrail(lane, t, shift, i / segments)),
  );
}

/** Returns the point at a fraction of the trail that `lanePolylinePoints` draws, and the lane's direction there. */
export function pointOnTrail(
  lane: MessageLane,
  t: number,
  shift: Point,
  fraction: number,
): Point & { readonly angle: number } {
  const { x, y, angle } = pointOnLane(lane, t * fraction);
  return { x: x + fraction * shift.x, y: y + fraction * shift.y, angle };
}

/** Formats points for the SVG attribute. */
export function formatSvgPoints(points: readonly Point[]): string {
  return points.map(({ x, y }) => `${roundToTenth(x)},${roundToTenth(y)}`).join(' ');
}

/** The point at an angle in degrees, clockwise from 12 o'clock, on a ring around the origin. */
export function pointOnCircle(radius: number, degrees: number): Point {
  // D3's `pointRadial` would add all of d3-shape to the first download.
  const radians = (degrees * Math.PI) / 180 - Math.PI / 2;
  return { x: radius * Math.cos(radians), y: radius * Math.sin(radians) };
}

function isStraight({ from, control, to }: MessageLane): boolean {
  return control.x === (from.x + to.x) / 2 && control.y === (from.y + to.y) / 2;
}

/** Rounds to a tenth of a pixel, beyond which nothing is visible. */
export function roundToTenth(length: number): number {
  return Math.round(length * 10) / 10;
}
