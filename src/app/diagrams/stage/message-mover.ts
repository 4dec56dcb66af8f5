import { range } from 'd3';
import { skipUnchanged } from '../../ui/frame-loop.js';
import {
  messageBoundingBox,
  unobstructedLaneRange,
  signedDistanceToShape,
} from './message-shape-geometry.js';
import type { StageMessage } from './messages-in-flight.js';
import { boxesCollide, type Box, type StageGeometry, type Point } from './geometry.js';
import {
  drawMessageWithArrow,
  elementOfD3Selection,
  appendSvgMarker,
  type MessageDetailLevel,
  type SvgGroupSelection,
  type MessageShapeWithArrow,
} from './draw-message-shapes.js';
import { formatSvgPoints, pointOnLane, lanePolylinePoints, roundToTenth } from './message-lanes.js';

/** A lost message stops at this fraction of its path at the latest. */
const LOST_AT_FRACTION = 0.6;
/**
 * Height of the area in which a message can be pressed, in em above and below its middle. It is never smaller than a
 * thumb needs.
 */
const HIT_AREA_EM = 1.9;
const MIN_HIT_AREA_PX = 22;
/** In em: free space around a message, and half the size of the slashes on a cut link. */
const [PADDING_EM, SLASHES_HALF_SIZE_EM] = [0.15, 0.5];

/** From the most to the least detail. */
const FORMS: readonly MessageDetailLevel[] = ['whole', 'small', 'bead'];
/** The part of the path on which messages show if two nodes almost touch. */
const CROWDED_LANE_RANGE = [0.4, 0.6] as const;

/**
 * Moves a message to a fraction of its path, in the most detailed form that fits there, and marks that space as taken.
 */
export type MessageMover = (progress: number, taken: Box[]) => void;

/**
 * Draws a message and returns a function that moves it. The glyph is the marker at the end of its trail, so one
 * attribute moves both. Moving a group would make the browser check all layers of the page again.
 */
export function createMessageMover(
  group: SvgGroupSelection,
  { exchange, lane, from, to }: StageMessage,
  geometry: StageGeometry,
  walls: readonly Box[],
): MessageMover {
  const { em, outerRadius, spots } = geometry;
  const halo = elementOfD3Selection(group.append('polygon').attr('class', 'halo'));
  const trail = elementOfD3Selection(group.append('polyline').attr('class', 'trail'));
  const shapeFor = createShapeCache(group, (marker, form) =>
    drawMessageWithArrow(marker, exchange, form, em),
  );
  // On a short path, only small forms fit.
  const fitsOnLane = (form: MessageDetailLevel) =>
    unobstructedLaneRange(lane, [from, to], shapeFor(form).extent, geometry) !== null;
  const forms = FORMS.slice(FORMS.findIndex((form) => form === 'bead' || fitsOnLane(form)));
  const { extent, arrowLength } = shapeFor(forms[0] ?? 'bead');
  const [first, last] =
    unobstructedLaneRange(lane, [from, to], extent, geometry) ?? CROWDED_LANE_RANGE;
  const alongLane = (fraction: number) => first + fraction * (last - first);

  const { lost } = exchange;
  const barriers =
    lost === 'cut'
      ? [...walls, squareAround(pointOnLane(lane, 0.5), SLASHES_HALF_SIZE_EM * em)]
      : [];
  const isBeforeBarrier = (fraction: number) => {
    const box = messageBoundingBox(extent, pointOnLane(lane, alongLane(fraction)), arrowLength);
    return !barriers.some((barrier) => boxesCollide(box, barrier, 2 * PADDING_EM * em));
  };
  const end = lost === null ? 1 : lastFractionWhere(isBeforeBarrier);

  const halfHeight = Math.max(MIN_HIT_AREA_PX, HIT_AREA_EM * em);
  const hitOutline = pillOutline(Math.max(halfHeight, extent.halfWidth + 0.85 * em), halfHeight);
  const setMarker = skipUnchanged((url: string | null) =>
    url === null ? trail.removeAttribute('marker-end') : trail.setAttribute('marker-end', url),
  );
  const setGone = skipUnchanged((gone: boolean) =>
    elementOfD3Selection(group).classList.toggle('gone', gone),
  );
  return (progress, taken) => {
    // A message dropped by the user disappears at once, wherever it is.
    const fraction = lost === 'dropped' ? end : Math.min(progress, end);
    const position = pointOnLane(lane, alongLane(fraction));
    const isFree = (shape: MessageShapeWithArrow, box: Box) =>
      spots.every(
        ({ x, y }) =>
          signedDistanceToShape(shape.extent, { x: x - position.x, y: y - position.y }) >=
          outerRadius,
      ) && !taken.some((other) => boxesCollide(box, other, PADDING_EM * em));
    const form = forms.find((candidate) => {
      const shape = shapeFor(candidate);
      const box = messageBoundingBox(shape.extent, position, shape.arrowLength);
      const fits = isFree(shape, box);
      if (fits) taken.push(box);
      return fits;
    });
    // A message without space is hidden for the moment, or its trail would cover something else.
    trail.setAttribute(
      'points',
      form === undefined ? '' : lanePolylinePoints(lane, alongLane(fraction)),
    );
    halo.setAttribute(
      'points',
      formatSvgPoints(hitOutline.map(({ x, y }) => ({ x: position.x + x, y: position.y + y }))),
    );
    const shape = form && shapeFor(form);
    shape?.rotateArrow(roundToTenth(position.angle));
    setMarker(shape?.url ?? null);
    setGone(lost !== null && fraction >= end);
  };
}

/** The shapes of a message. Each is a named marker, drawn when it is first needed. */
function createShapeCache(
  group: SvgGroupSelection,
  draw: (marker: SvgGroupSelection, form: MessageDetailLevel) => MessageShapeWithArrow,
) {
  const shapes = new Map<MessageDetailLevel, MessageShapeWithArrow & { readonly url: string }>();
  return (form: MessageDetailLevel) => {
    const cached = shapes.get(form);
    if (cached !== undefined) return cached;
    const { marker, url } = appendSvgMarker(group);
    const shape = { ...draw(marker, form), url };
    shapes.set(form, shape);
    return shape;
  };
}

function squareAround({ x, y }: Point, reach: number): Box {
  return { x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach };
}

/** The last fraction of the path for which a condition holds. */
function lastFractionWhere(holds: (fraction: number) => boolean): number {
  const fractions = range(0, LOST_AT_FRACTION, 0.02);
  const firstFailing = fractions.findIndex((fraction) => !holds(fraction));
  return firstFailing < 0 ? LOST_AT_FRACTION : (fractions[firstFailing - 1] ?? 0);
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
