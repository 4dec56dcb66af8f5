import {
  type MessageFlight,
  messageKeyOf,
  reachesReceiver,
} from '../../../teaching/explain/message-flights.js';
import type {
  SpaceTimeNodeEvent,
  ElectionTimerSpan,
  SpaceTimeData,
} from '../../../teaching/explain/space-time-data.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { boxesCollide, distanceToBox, type Box, type Point } from '../stage/geometry.js';
import {
  GLYPH_BASE_TEXT_SIZE_PX,
  isHeartbeat,
  messageGlyphOf,
  type MessageGlyph,
} from '../stage/messages/message-glyphs.js';
import { textWidth } from '../../ui/text-width.js';
import { hasPositiveReply } from '../stage/messages/message-labels.js';
import { isConnectionError, type MessageRoleInStep } from '../stage/messages/messages-in-flight.js';
import { placeCauseLabel } from './cause-label-placement.js';
import { messageLineOf } from './message-lines.js';
import { partitionBarrierBoxes } from './partition-barriers.js';
import { shortMessageLabel } from './short-message-labels.js';
import { CollisionMap, boxCenteredAt, pointAlongLine, type LineSegment } from './collision-map.js';
import { timerWedgeShape, nodeLaneY, type SpaceTimeLayout } from './space-time-layout.js';
import { laneEventLabel, type SpaceTimeDiagramWords } from './diagram-words.js';
import type { RunAxis } from '../../../core/history/run-axis.js';

/** A text and the box that it fills, in px. */
export interface PlacedLabel extends Box {
  readonly text: string;
}

export interface PlacedMessage {
  readonly key: string;
  readonly flight: MessageFlight;
  /** The path that the message covers. A lost message stops on the way. */
  readonly line: LineSegment;
  readonly arrives: boolean;
  readonly part: MessageRoleInStep | null;
  /** The place of its glyph, or null if it has none or there is no room. */
  readonly glyph: Point | null;
  readonly label: PlacedLabel | null;
}

export interface PlacedEvent extends Point {
  readonly key: string;
  readonly event: SpaceTimeNodeEvent;
  readonly label: PlacedLabel | null;
}

/** Messages and events with their places in px. */
export interface SpaceTimePlacement {
  readonly flights: readonly PlacedMessage[];
  readonly events: readonly PlacedEvent[];
  /** The reasons why election timers were set, below the lanes. */
  readonly timers: readonly PlacedLabel[];
  /** The bands of partitions, and one label for all of them. */
  readonly bands: readonly Box[];
  readonly bandLabel: PlacedLabel | null;
}

/** What the diagram shows of the current step. */
export interface StepMessageHighlights {
  readonly partOf: (message: Exchange) => MessageRoleInStep | null;
  readonly causeLabel: string;
}

export const NO_STEP: StepMessageHighlights = { partOf: () => null, causeLabel: '' };

/** Maximum number of messages that can be told apart. Those handled by hand do not count, since each has its own room. */
const MAX_MESSAGES = 150;
/** The maximum width of a message's glyph, enough for two short entries. */
const GLYPH_ROOM_PX = 66;
/** Height of a line and size of the largest labels' font, in em. */
const LINE_HEIGHT_EM = 1.15;
const FONT_SIZE_EM = 0.93;
/**
 * The minimum distance in em between a message's label and the centre of another message's glyph. A closer label would
 * seem to describe the wrong message.
 */
const OTHER_GLYPH_DISTANCE_EM = 2;
/**
 * A message gets no label beside a point this close to the right edge, in em, because that part of its line may be out
 * of view.
 */
const EDGE_MARGIN_EM = 1.5;
/** Space around a label, in em. */
const LABEL_PADDING_EM = 0.3;

/** Removes refused and reset connections from the traffic, because a crashed server sends no message. */
export function withoutConnectionErrors(traffic: SpaceTimeData): SpaceTimeData {
  const flights = traffic.flights.filter(({ exchange }) => !isConnectionError(exchange));
  return { ...traffic, flights };
}

/** True if there are too many messages to draw without zooming in. */
export function hasTooManyMessages({ flights }: SpaceTimeData): boolean {
  return flights.filter(({ byHand }) => byHand === undefined).length > MAX_MESSAGES;
}

/**
 * Positions everything in the diagram: first the event markers, which are fixed, then message glyphs, then labels.
 * Glyphs and labels stay to the right of `labelsLeft`, and partition bands are visible up to `bandsRight`, both in px.
 */
export function placeSpaceTimeElements(
  traffic: SpaceTimeData,
  layout: SpaceTimeLayout,
  x: (position: number) => number,
  words: SpaceTimeDiagramWords,
  labelsLeft = 0,
  bandsRight = layout.width,
  { partOf, causeLabel }: StepMessageHighlights = NO_STEP,
): SpaceTimePlacement {
  const flightsWith = (...parts: readonly (MessageRoleInStep | null)[]): readonly MessageFlight[] =>
    traffic.flights.filter(({ exchange }) => parts.includes(partOf(exchange)));
  // The current step's messages are placed first, so that they get the best positions.
  const shown = [
    ...flightsWith('cause'),
    ...flightsWith('effect'),
    ...(hasTooManyMessages(traffic) ? [] : flightsWith('unrelated', null)),
  ];
  const { width } = layout;
  const collisions = new CollisionMap({
    x: labelsLeft,
    y: layout.clientsBottom,
    width: width - labelsLeft,
    height: layout.axisTop - layout.clientsBottom,
  });
  for (const y of layout.middles) {
    collisions.addBox(boxCenteredAt({ x: width / 2, y }, 3 * width, layout.thin + 2));
  }
  const bands = partitionBarrierBoxes(traffic.partitions, layout, x);
  const { partition, partitionShort } = words.spaceTime;
  const bandLabel =
    [partition, partitionShort]
      .map((text) => placeBandLabel(bands, text, layout, [labelsLeft, Math.min(width, bandsRight)]))
      .find((label) => label !== null) ?? null;
  for (const box of bandLabel === null ? bands : [...bands, bandLabel]) collisions.addBox(box);
  const lines = shown.flatMap((flight) => {
    const drawn = messageLineOf(flight, bands, layout, x);
    if (drawn === null) return [];
    const part = partOf(flight.exchange);
    // Let labels cover the lines of messages that are unrelated to the current step, because those lines are pale.
    if (part !== 'unrelated') collisions.addLine(drawn.line);
    return [{ flight, part, ...drawn }];
  });
  const markers = placeEventMarkers(traffic, layout, x);
  for (const { box } of markers) collisions.addBox(box);
  // A run by hand is read as a whole, so its leaders, entries and commits get their labels before any message does.
  const labelOf = (event: SpaceTimeNodeEvent): string =>
    event.kind === 'store' && isLaterCopy(event, traffic.events)
      ? words.spaceTime.copy(event.index)
      : laneEventLabel(event, words);
  const mainLabels = markers.map(({ event, box }) =>
    traffic.axis.hasSlot(event.event) &&
    ['leader', 'store', 'delete', 'commit'].includes(event.kind)
      ? placeMainLabel(event, box, labelOf(event), layout, collisions)
      : null,
  );
  const glyphs: (Point | null)[] = [];
  // A message that waited at a frozen server has two lines, and needs only one label.
  const cause = lines.find(({ part }) => part === 'cause')?.flight;
  let placedCauseLabel: PlacedLabel | null = null;
  for (const { flight, line, endsAtBand } of lines) {
    const glyph =
      endsAtBand || flight.byHand === 'lost' ? null : placeGlyph(flight, line, layout, collisions);
    glyphs.push(glyph);
    if (flight !== cause) continue;
    const keepClear = markers.map(({ box }) => box);
    if (glyph !== null) keepClear.push(glyphBoxAt(glyph, flight.exchange, layout));
    placedCauseLabel = placeCauseLabel(causeLabel, line, layout, collisions, keepClear, labelsLeft);
  }
  const uncoveredLabels = mainLabels.map((label) =>
    label && placedCauseLabel && boxesCollide(label, placedCauseLabel) ? null : label,
  );
  const events = markers.map(({ event, point }, i) => ({
    ...point,
    key: `${event.event} ${event.node} ${event.kind} ${i}`,
    event,
    label:
      // A request's own interval names it.
      event.kind === 'request' && layout.clientMiddles.length > 0
        ? null
        : (uncoveredLabels[i] ?? placeEventLabel(markers, i, labelOf(event), layout, collisions)),
  }));
  const flights: PlacedMessage[] = [];
  for (const [i, { flight, part, line, endsAtBand }] of lines.entries()) {
    const glyph = glyphs[i] ?? null;
    // Label only one lost message. A partition's band has its own label.
    const repeatsLoss = flight.lost && flights.some((one) => one.flight.lost && one.label !== null);
    const text =
      endsAtBand || repeatsLoss || part === 'unrelated' || part === 'cause'
        ? ''
        : shortMessageLabel(flight, words.spaceTime);
    const otherGlyphs = glyphs.filter((other) => other !== null).filter((other) => other !== glyph);
    const label =
      flight === cause
        ? placedCauseLabel
        : collisions.claimFirstFree(
            messageLabelPlaces(text, flight, line, glyph, layout).filter((place) =>
              otherGlyphs.every(
                (other) => distanceToBox(place, other) > OTHER_GLYPH_DISTANCE_EM * layout.em,
              ),
            ),
          );
    const key = messageKeyOf(flight.exchange);
    flights.push({ key, flight, line, arrives: reachesReceiver(flight), part, glyph, label });
  }
  const timers = traffic.timers.flatMap((timer) =>
    placeTimerLabel(timer, traffic.axis, layout, x, words, collisions),
  );
  flights.sort((a, b) => a.flight.sentAt - b.flight.sentAt);
  return { flights, events, timers, bands, bandLabel };
}

/** True if an earlier event has stored the same entry. Its label names the command, so this one can be short. */
function isLaterCopy(
  { event, index, term }: Extract<SpaceTimeNodeEvent, { kind: 'store' }>,
  events: readonly SpaceTimeNodeEvent[],
): boolean {
  return events.some(
    (one) => one.kind === 'store' && one.event < event && one.index === index && one.term === term,
  );
}

/** Places the partition label at the visible start of the first band that is long enough. */
function placeBandLabel(
  bands: readonly Box[],
  text: string,
  { em }: SpaceTimeLayout,
  [left, right]: readonly [number, number],
): PlacedLabel | null {
  const [height, padding] = [LINE_HEIGHT_EM * em, 2 * LABEL_PADDING_EM * em];
  const width = textWidth(text, FONT_SIZE_EM * em);
  for (const band of bands) {
    const x = Math.max(left, band.x) + padding;
    if (x + width > Math.min(right, band.x + band.width)) continue;
    return { x, y: band.y + (band.height - height) / 2, width, height, text };
  }
  return null;
}

interface Marker {
  readonly event: SpaceTimeNodeEvent;
  readonly point: Point;
  readonly box: Box;
}

/** Places the event markers. If two share a position and lane, the later marker moves beside the earlier one. */
function placeEventMarkers(
  { events, axis }: SpaceTimeData,
  layout: SpaceTimeLayout,
  x: (position: number) => number,
): readonly Marker[] {
  const last = new Map<string, Marker>();
  const positionOf = ({ at, event }: SpaceTimeNodeEvent): number => axis.positionOf(at, event);
  return events.map((event) => {
    const before = last.get(event.node);
    const marker = placeEventMarker(event, layout, x(positionOf(event)));
    if (event.kind === 'store' || event.kind === 'delete') return marker;
    const beside = (before?.point.x ?? -Infinity) + 24 * layout.scale;
    const isTaken = before !== undefined && positionOf(before.event) === positionOf(event);
    const moved = isTaken ? movedTo(beside, marker) : marker;
    last.set(event.node, moved);
    return moved;
  });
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

/** True if a message is drawn as a plain line: a heartbeat, or a positive reply to one. */
export function isDrawnAsPlainLine(exchange: Exchange): boolean {
  return isHeartbeat(exchange) && (exchange.phase === 'request' || hasPositiveReply(exchange));
}

/** Returns a message's glyph in the compact form that a crowded cluster diagram uses. */
export const spaceTimeGlyphOf = (exchange: Exchange): MessageGlyph =>
  messageGlyphOf(exchange, GLYPH_ROOM_PX);

function glyphHalfWidth(exchange: Exchange, { em }: SpaceTimeLayout): number {
  return (spaceTimeGlyphOf(exchange).size.halfWidth * em) / GLYPH_BASE_TEXT_SIZE_PX;
}

function glyphBoxAt(middle: Point, exchange: Exchange, layout: SpaceTimeLayout): Box {
  return boxCenteredAt(middle, 2 * glyphHalfWidth(exchange, layout) + 4, 30 * layout.scale);
}

/**
 * A glyph is placed between two lanes, preferably near the receiver's lane, where messages from the same sender are
 * furthest apart.
 */
function placeGlyph(
  flight: MessageFlight,
  line: LineSegment,
  layout: SpaceTimeLayout,
  collisions: CollisionMap,
): Point | null {
  const { exchange } = flight;
  if (isDrawnAsPlainLine(exchange) || !layout.hasGlyphs) return null;
  const [from, to] = [nodeLaneY(layout, flight.from) ?? 0, nodeLaneY(layout, flight.to) ?? 0];
  const gaps = Math.round(Math.abs(to - from) / layout.pitch);
  const fractions = Array.from({ length: gaps }, (_, i) => (i + 0.5) / gaps);
  if (exchange.phase !== 'reply') fractions.reverse();
  for (const fraction of flight.lost ? [0.45 / gaps] : fractions) {
    const point = pointAlongLine(line, fraction);
    const box = glyphBoxAt(point, exchange, layout);
    if (!collisions.isFree(box)) continue;
    collisions.addBox(box);
    return point;
  }
  return null;
}

/**
 * Places an event's label above its lane. The label follows a marker that starts something, such as a leader's term,
 * and precedes a marker that ends something. If that space is taken, the label goes right above the marker or below the
 * lane. The label never covers another marker of the lane, because it would seem to describe that marker.
 */
function placeEventLabel(
  markers: readonly Marker[],
  index: number,
  text: string,
  layout: SpaceTimeLayout,
  collisions: CollisionMap,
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
  return collisions.claimFirstFree(candidates.filter(coversNoOtherMarker));
}

/** Places a label that may cover lines. It takes the first free row beside its marker, within its own lane's space. */
function placeMainLabel(
  { kind }: SpaceTimeNodeEvent,
  marker: Box,
  text: string,
  { em, pitch }: SpaceTimeLayout,
  collisions: CollisionMap,
): PlacedLabel | null {
  const [width, height] = [textWidth(text, FONT_SIZE_EM * em, 'bold'), LINE_HEIGHT_EM * em];
  const side = MARKER_SIDES[kind] ?? -1;
  const firstRow = side > 0 ? marker.y + marker.height + 1 : marker.y - height - 1;
  for (let offset = 0; offset < pitch / 3; offset += height + 2) {
    for (const alignment of [0, 0.5, 1]) {
      const x = marker.x + alignment * (marker.width - width);
      const label = { x, y: firstRow + side * offset, width, height, text };
      if (!collisions.isFree(label)) continue;
      collisions.addBox(label);
      return label;
    }
  }
  return null;
}

/** The places for a message's label: beside its cross or its glyph, or else beside a visible part of its line. */
function messageLabelPlaces(
  text: string,
  { exchange, byHand }: MessageFlight,
  line: LineSegment,
  glyph: Point | null,
  layout: SpaceTimeLayout,
): readonly PlacedLabel[] {
  if (text === '') return [];
  const [height, padding] = [LINE_HEIGHT_EM * layout.em, LABEL_PADDING_EM * layout.em];
  const width = textWidth(text, FONT_SIZE_EM * layout.em) + padding;
  if (byHand === 'lost') {
    const { x, y } = line.to;
    return [
      { x: x + 2 * padding, y: y - height / 2 },
      { x: x + padding, y: y - height },
      { x: x - 2 * padding - width, y: y - height / 2 },
    ].map((corner) => ({ x: corner.x, y: corner.y, width, height, text }));
  }
  const clearance = padding + (glyph === null ? 0 : glyphHalfWidth(exchange, layout));
  const fractions = glyph === null ? [0.5, 0.35, 0.65] : [0];
  return fractions.flatMap((fraction) => {
    const { x, y } = glyph ?? pointAlongLine(line, fraction);
    if (x > layout.width - EDGE_MARGIN_EM * layout.em) return [];
    const skew = glyph === null ? slant(line, height) : 0;
    const top = y - height / 2;
    return [x + clearance + skew, x - clearance - skew - width].map((left) => ({
      x: left,
      y: top,
      width,
      height,
      text,
    }));
  });
}

/** Sideways movement of a line within half the height of a text, in px. */
function slant({ from, to }: LineSegment, height: number): number {
  const rise = Math.abs(to.y - from.y);
  return rise === 0 ? 0 : (Math.abs(to.x - from.x) / rise) * (height / 2);
}

/** A timer's label is placed inside its wedge, if that is large enough. */
function placeTimerLabel(
  timer: ElectionTimerSpan,
  axis: RunAxis,
  layout: SpaceTimeLayout,
  x: (position: number) => number,
  words: SpaceTimeDiagramWords,
  collisions: CollisionMap,
): readonly PlacedLabel[] {
  const wedge = timerWedgeShape(timer, layout, Infinity, axis);
  const { em } = layout;
  if (timer.cause === null || wedge === null || wedge.heightAt(wedge.to) < em) return [];
  const text = words.spaceTime.timer[timer.cause];
  const width = textWidth(text, FONT_SIZE_EM * em);
  const left = x(timer.from) + LABEL_PADDING_EM * em;
  const right = Math.min(x(wedge.to), layout.width) - width - LABEL_PADDING_EM * em;
  const candidates = [];
  for (let at = left; at <= right && candidates.length < 8; at += 1.7 * em) {
    candidates.push({ x: at, y: wedge.top + 1, width, height: em, text });
  }
  const label = collisions.claimFirstFree(candidates);
  return label === null ? [] : [label];
}
