import { range } from 'd3';
import { whenChanged } from '../../ui/frame-loop.js';
import { boxOn, clearWay, outside } from './extent.js';
import type { Flight } from './flights.js';
import { meet, type Box, type Geometry, type Point } from './geometry.js';
import { drawShape, elementOf, markerIn, type Form, type Group, type Shape } from './glyphs.js';
import { listed, pointOn, pointsTo, round } from './lanes.js';

/** A lost message stops at this fraction of its path at the latest. */
const LOST_AT = 0.6;
/**
 * Height of the area in which a message can be pressed, in em above and below its middle. It is never smaller than a
 * thumb needs.
 */
const HALO = 1.9;
const TOUCHED = 22;
/** In em: free space around a message, and half the size of the slashes on a cut link. */
const [AIR, SLASHES] = [0.15, 0.5];

/** From the most to the least detail. */
const FORMS: readonly Form[] = ['whole', 'small', 'bead'];
/** The part of the path on which messages show if two nodes almost touch. */
const CROWDED = [0.4, 0.6] as const;

/**
 * Moves a message to a fraction of its path, in the most detailed form that fits there, and marks that space as taken.
 */
export type Move = (way: number, taken: Box[]) => void;

/**
 * Draws a message and returns a function that moves it. The glyph is the marker at the end of its trail, so one
 * attribute moves both. Moving a group would make the browser check all layers of the page again.
 */
export function moverOf(
  group: Group,
  { exchange, lane, from, to }: Flight,
  geometry: Geometry,
  walls: readonly Box[],
): Move {
  const { em, reach, spots } = geometry;
  const halo = elementOf(group.append('polygon').attr('class', 'halo'));
  const trail = elementOf(group.append('polyline').attr('class', 'trail'));
  const shapeIn = shapesIn(group, (marker, form) => drawShape(marker, exchange, form, em));
  // On a short path, only small forms fit.
  const isRoomy = (form: Form) =>
    clearWay(lane, [from, to], shapeIn(form).extent, geometry) !== null;
  const forms = FORMS.slice(FORMS.findIndex((form) => form === 'bead' || isRoomy(form)));
  const { extent, ahead } = shapeIn(forms[0] ?? 'bead');
  const [first, last] = clearWay(lane, [from, to], extent, geometry) ?? CROWDED;
  const alongLane = (share: number) => first + share * (last - first);

  const { lost } = exchange;
  const barriers = lost === 'cut' ? [...walls, around(pointOn(lane, 0.5), SLASHES * em)] : [];
  const isBefore = (share: number) => {
    const box = boxOn(extent, pointOn(lane, alongLane(share)), ahead);
    return !barriers.some((barrier) => meet(box, barrier, 2 * AIR * em));
  };
  const end = lost === null ? 1 : lastWhere(isBefore);

  const up = Math.max(TOUCHED, HALO * em);
  const rim = pill(Math.max(up, extent.aside + 0.85 * em), up);
  const show = whenChanged((url: string | null) =>
    url === null ? trail.removeAttribute('marker-end') : trail.setAttribute('marker-end', url),
  );
  const stop = whenChanged((gone: boolean) => elementOf(group).classList.toggle('gone', gone));
  return (way, taken) => {
    // A message dropped by the user disappears at once, wherever it is.
    const share = lost === 'dropped' ? end : Math.min(way, end);
    const place = pointOn(lane, alongLane(share));
    const isFree = (shape: Shape, box: Box) =>
      spots.every(
        ({ x, y }) => outside(shape.extent, { x: x - place.x, y: y - place.y }) >= reach,
      ) && !taken.some((other) => meet(box, other, AIR * em));
    const form = forms.find((one) => {
      const shape = shapeIn(one);
      const box = boxOn(shape.extent, place, shape.ahead);
      const isTaken = isFree(shape, box);
      if (isTaken) taken.push(box);
      return isTaken;
    });
    // A message without space is hidden for the moment, or its trail would cover something else.
    trail.setAttribute('points', form === undefined ? '' : pointsTo(lane, alongLane(share)));
    halo.setAttribute(
      'points',
      listed(rim.map(({ x, y }) => ({ x: place.x + x, y: place.y + y }))),
    );
    const shape = form && shapeIn(form);
    shape?.turn(round(place.angle));
    show(shape?.url ?? null);
    stop(lost !== null && share >= end);
  };
}

/** The shapes of a message. Each is a named marker, drawn when it is first needed. */
function shapesIn(group: Group, draw: (marker: Group, form: Form) => Shape) {
  const shapes = new Map<Form, Shape & { readonly url: string }>();
  return (form: Form) => {
    const known = shapes.get(form);
    if (known !== undefined) return known;
    const { marker, url } = markerIn(group);
    const shape = { ...draw(marker, form), url };
    shapes.set(form, shape);
    return shape;
  };
}

function around({ x, y }: Point, reach: number): Box {
  return { x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach };
}

/** The last fraction of the path for which a condition holds. */
function lastWhere(holds: (share: number) => boolean): number {
  const shares = range(0, LOST_AT, 0.02);
  const over = shares.findIndex((share) => !holds(share));
  return over < 0 ? LOST_AT : (shares[over - 1] ?? 0);
}

/** Number of points at each end of a pill. */
const END = 9;

/** The outline of a pill around the origin, from half its width and half its height in px. */
function pill(aside: number, up: number): readonly Point[] {
  const end = (side: 1 | -1) =>
    range(END).map((i) => {
      const angle = (i / (END - 1)) * Math.PI;
      return { x: side * (aside - up + up * Math.sin(angle)), y: -side * up * Math.cos(angle) };
    });
  return [...end(1), ...end(-1)];
}
