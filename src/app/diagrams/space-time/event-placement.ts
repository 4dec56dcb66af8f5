import { cross, range } from 'd3';
import type {
  SpaceTimeData,
  SpaceTimeNodeEvent,
} from '../../../teaching/explain/space-time-data.js';
import { textWidth } from '../../ui/text-width.js';
import type { Box, Point } from '../stage/geometry.js';
import { boxCenteredAt, type CollisionMap } from './collision-map.js';
import { FONT_SIZE_EM, LABEL_PADDING_EM, LINE_HEIGHT_EM, type PlacedLabel } from './labels.js';
import { nodeLaneY, type SpaceTimeLayout } from './space-time-layout.js';

interface Marker {
  readonly event: SpaceTimeNodeEvent;
  readonly point: Point;
  readonly box: Box;
}

/** Places the event markers. If two share a position and lane, the later marker moves beside the earlier one. */
export function placeEventMarkers(
  { events, axis }: SpaceTimeData,
  layout: SpaceTimeLayout,
  x: (position: number) => number,
): readonly Marker[] {
  const last = new Map<string, Marker>();
  const positionOf = ({ at, event }: SpaceTimeNodeEvent): number => axis.positionOf(at, event);
  const markers = events.map((event) => {
    const before = last.get(event.node);
    const marker = placeEventMarker(event, layout, x(positionOf(event)));
    if (event.kind === 'store' || event.kind === 'delete') return marker;
    const beside = (before?.point.x ?? -Infinity) + 24 * layout.scale;
    const isTaken = before !== undefined && positionOf(before.event) === positionOf(event);
    const moved = isTaken ? movedTo(beside, marker) : marker;
    last.set(event.node, moved);
    return moved;
  });
  for (const [i, marker] of markers.entries())
    if (marker.event.kind === 'delete') markers[i] = movedClearOf(markers, marker, layout);
  return markers;
}

/** The distance between the centres of two markers that just touch, in px at full scale. */
const MARKER_DISTANCE_PX = 22;

/** Moves a marker that stands above its lane off the other markers: upwards if that is enough, or else sideways. */
function movedClearOf(markers: readonly Marker[], marker: Marker, layout: SpaceTimeLayout): Marker {
  const { event, point: own, box } = marker;
  const distance = MARKER_DISTANCE_PX * layout.scale;
  const raised = (nodeLaneY(layout, event.node) ?? 0) - distance - 0.5;
  const isClear = ({ x, y }: Point): boolean =>
    markers.every(
      (other) =>
        other === marker ||
        Math.max(Math.abs(other.point.x - x), Math.abs(other.point.y - y)) >= distance,
    );
  const places = cross([0, 0.55, 1.1], [own.y, raised], (shift, y) => ({
    x: own.x + shift * distance,
    y,
  }));
  const point = places.find(isClear) ?? own;
  return { event, point, box: boxCenteredAt(point, box.width, box.height) };
}

function movedTo(x: number, { event, point, box }: Marker): Marker {
  return { event, point: { ...point, x }, box: { ...box, x: box.x + x - point.x } };
}

/** The markers that stand above (-1) or below (1) their lane, instead of on it. */
const MARKER_SIDES: Partial<Record<SpaceTimeNodeEvent['kind'], number>> = {
  request: -1,
  delete: -1,
  store: 1,
};

function placeEventMarker(event: SpaceTimeNodeEvent, layout: SpaceTimeLayout, x: number): Marker {
  const middle = nodeLaneY(layout, event.node) ?? 0;
  const side = MARKER_SIDES[event.kind] ?? 0;
  const point = { x, y: middle + side * (layout.thick / 2 + 6 * layout.scale) };
  return { event, point, box: boxCenteredAt(point, 26 * layout.scale, 26 * layout.scale) };
}

/**
 * Places an event's label above its lane. The label follows a marker that starts something, such as a leader's term,
 * and precedes a marker that ends something. If that space is taken, the label goes right above the marker or below the
 * lane. The label never covers another marker of the lane, because it would seem to describe that marker.
 * Nor does it cross `edgeX`.
 */
export function placeEventLabel(
  markers: readonly Marker[],
  index: number,
  text: string,
  layout: SpaceTimeLayout,
  collisions: CollisionMap,
  edgeX: number,
): PlacedLabel | null {
  const { event, box: marker } = markers[index] as Marker;
  const [height, padding] = [LINE_HEIGHT_EM * layout.em, LABEL_PADDING_EM * layout.em];
  const width = textWidth(text, FONT_SIZE_EM * layout.em, 'bold') + padding;
  const middle = marker.y + marker.height / 2;
  const above = middle - layout.thick / 2 - height - padding;
  const at = (x: number, y: number) => ({ x, y, width, height, text });
  const centre = marker.x + marker.width / 2 - width / 2;
  const right = marker.x + marker.width + padding;
  const left = marker.x - width - padding;
  const startsPeriod = event.kind === 'leader' || event.kind === 'crash';
  const over = (x: number) => at(x, marker.y - height);
  const below = middle + layout.thick / 2 + padding;
  const candidates = startsPeriod
    ? [at(right, above), over(marker.x), over(centre), at(right, below)]
    : [
        at(left, above),
        over(marker.x + marker.width - width),
        over(centre),
        at(right, above),
        at(left, below),
        at(right, below),
      ];
  const coversNoOtherMarker = (candidate: PlacedLabel) =>
    !markers.some(
      ({ event: other, point }, i) =>
        i !== index &&
        other.node === event.node &&
        point.x > candidate.x &&
        point.x < candidate.x + width,
    );
  const isOnOneSide = ({ x }: PlacedLabel) => x >= edgeX || x + width <= edgeX;
  return collisions.claimFirstFree(candidates.filter(coversNoOtherMarker).filter(isOnOneSide));
}

/**
 * Places a label that may cover lines. It takes the first free row beside its marker, within its own lane's space, and
 * ends before `reachedX`, because the future is drawn pale.
 */
export function placeMainLabel(
  { kind }: SpaceTimeNodeEvent,
  marker: Box,
  text: string,
  { em, pitch }: SpaceTimeLayout,
  collisions: CollisionMap,
  reachedX: number,
): PlacedLabel | null {
  const [width, height] = [textWidth(text, FONT_SIZE_EM * em, 'bold'), LINE_HEIGHT_EM * em];
  const side = MARKER_SIDES[kind] ?? -1;
  const rowAt = (towards: number, offset: number): number =>
    towards > 0 ? marker.y + marker.height + 1 + offset : marker.y - height - 1 - offset;
  // A marker on its lane can also have its label below.
  const sides = kind in MARKER_SIDES ? [side] : [-1, 1];
  const aligned = [0, 0.5, 1].map((alignment) => marker.x + alignment * (marker.width - width));
  // Messages leave a stored entry to the right, so its label stands to the left if it can.
  const own = kind === 'store' ? [marker.x - width, ...aligned.toReversed()] : aligned;
  // The refusals crowd around a defeat, so its label may begin after them.
  const places = kind === 'defeat' ? [...own, marker.x + marker.width] : own;
  const inRows = cross(range(0, pitch / 3, height + 2), cross(sides, places)).map(
    ([offset, [towards, left]]) => ({
      x: Math.min(left, reachedX - width - 2),
      y: rowAt(towards, offset),
    }),
  );
  // The last lane has no row below its entries.
  const beside = [marker.x + marker.width + 1, marker.x - width - 1]
    .filter((x) => kind === 'store' && x + width < reachedX)
    .map((x) => ({ x, y: marker.y + marker.height - height + em / 4 }));
  const label = [...inRows, ...beside]
    .map(({ x, y }) => ({ x, y, width, height, text }))
    .find((one) => collisions.isFree(one));
  if (label !== undefined) collisions.addBox(label);
  return label ?? null;
}

/** The distances from its marker at which a label along the lane is tried, in em. */
const SIDE_GAPS_EM = [0.1, 0.7, 1.4, 2.1, 3];

/**
 * Places a label to the left or right of its marker, directly above the lane. This needs only one line of space, so it
 * also works above the first lane and between close lanes. A place before `reachedX` is preferred.
 */
export function placeLabelAlongLane(
  { node }: SpaceTimeNodeEvent,
  marker: Box,
  text: string,
  layout: SpaceTimeLayout,
  collisions: CollisionMap,
  reachedX: number,
): PlacedLabel | null {
  const { em, thick, thin, scale } = layout;
  const [width, height] = [textWidth(text, FONT_SIZE_EM * em, 'bold'), LINE_HEIGHT_EM * em];
  const lefts = SIDE_GAPS_EM.flatMap((gap) => [
    marker.x - width - gap * em,
    marker.x + marker.width + gap * em,
  ]);
  // The label clears the lane's markers if there is room, or else only the lane.
  const tops = [13 * scale, thick / 2, thin / 2 + 1].map(
    (lift) => (nodeLaneY(layout, node) ?? 0) - lift - height - 0.1,
  );
  const free = cross(lefts, tops, (x, y) => ({ x, y, width, height, text })).filter((place) =>
    collisions.isFree(place),
  );
  const label = free.find(({ x }) => x + width <= reachedX) ?? free[0] ?? null;
  if (label !== null) collisions.addBox(label);
  return label;
}

/** True if an earlier event has stored the same entry. Its label names the command, so this one can be short. */
export function isLaterCopy(
  { event, index, term }: Extract<SpaceTimeNodeEvent, { kind: 'store' }>,
  events: readonly SpaceTimeNodeEvent[],
): boolean {
  return events.some(
    (one) => one.kind === 'store' && one.event < event && one.index === index && one.term === term,
  );
}
