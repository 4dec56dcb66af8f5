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
import { hasPositiveReply } from '../message-text/message-labels.js';
import { isConnectionError, type MessageRoleInStep } from '../stage/messages/messages-in-flight.js';
import { placeCauseLabel } from './cause-label-placement.js';
import {
  isLaterCopy,
  placeEventLabel,
  placeEventMarkers,
  placeLabelAlongLane,
  placeMainLabel,
} from './event-placement.js';
import { FONT_SIZE_EM, LABEL_PADDING_EM, LINE_HEIGHT_EM, type PlacedLabel } from './labels.js';
import { messageLineOf } from './message-lines.js';
import { partitionBarrierBoxes } from './partition-barriers.js';
import { shortMessageLabel } from './short-message-labels.js';
import { CollisionMap, boxCenteredAt, pointAlongLine, type LineSegment } from './collision-map.js';
import { timerWedgeShape, nodeLaneY, type SpaceTimeLayout } from './space-time-layout.js';
import { laneEventLabel, type SpaceTimeDiagramWords } from './diagram-words.js';
import type { RunAxis } from '../../../core/history/run-axis.js';

export interface PlacedMessage {
  readonly key: string;
  readonly flight: MessageFlight;
  /** The path that the message covers. A lost message stops on the way. */
  readonly line: LineSegment;
  readonly arrives: boolean;
  readonly part: MessageRoleInStep | null;
  /** True if it is drawn at full strength, even if it is unrelated to the current step. */
  readonly isImportant: boolean;
  /** The place of its glyph, or null if it has none or there is no room. */
  readonly glyph: Point | null;
  readonly label: PlacedLabel | null;
}

export interface PlacedEvent extends Point {
  readonly key: string;
  readonly event: SpaceTimeNodeEvent;
  readonly isQuiet: boolean;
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
  /** True for the main one of the messages that caused the step. Only that message gets `causeLabel`. */
  readonly isMainCause?: (message: Exchange) => boolean;
  readonly causeLabel: string;
  /** Only a round has this test. Other events are then pale, and so are other messages, even important ones. */
  readonly isEventOfSubject?: ((event: SpaceTimeNodeEvent) => boolean) | undefined;
  /** True if the picture is too long to name every message, so that its events must tell the story. */
  readonly isLong?: boolean;
}

export const NO_STEP: StepMessageHighlights = { partOf: () => null, causeLabel: '' };

/** Maximum number of messages that can be told apart. Those handled by hand do not count, since each has its own room. */
const MAX_MESSAGES = 150;
/** The smallest distance between two lanes, in em, at which an entry's label has room for its command. */
const MIN_PITCH_FOR_COMMANDS_EM = 3.5;
/** The maximum width of a message's glyph, enough for two short entries. */
const GLYPH_ROOM_PX = 66;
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

/** The events that tell a run's story, in the order in which their labels are placed. */
const MAIN_EVENTS: readonly (readonly SpaceTimeNodeEvent['kind'][])[] = [
  ['crash', 'restart', 'step-down'],
  ['leader', 'store', 'commit'],
];

/** The events that say what went wrong. Their labels are placed first, in this order, and may cover lines. */
export const FAILURES: readonly SpaceTimeNodeEvent['kind'][] = [
  'delete',
  'lost-write',
  'stuck-write',
  'defeat',
  'refusal',
  'rejection',
];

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
 * Glyphs and labels stay to the right of `labelsLeft`, and the run ends at `reachedX`, both in px.
 */
export function placeSpaceTimeElements(
  traffic: SpaceTimeData,
  layout: SpaceTimeLayout,
  x: (position: number) => number,
  words: SpaceTimeDiagramWords,
  labelsLeft = 0,
  reachedX = layout.width,
  {
    partOf,
    isMainCause = () => true,
    causeLabel,
    isEventOfSubject,
    isLong = false,
  }: StepMessageHighlights = NO_STEP,
): SpaceTimePlacement {
  const flightsWith = (...parts: readonly (MessageRoleInStep | null)[]): readonly MessageFlight[] =>
    traffic.flights.filter(({ exchange }) => parts.includes(partOf(exchange)));
  // The current step's messages are placed first, so that they get the best positions.
  const shown = [
    ...flightsWith('cause'),
    ...flightsWith('answer', 'effect'),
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
  const markers = placeEventMarkers(traffic, layout, x);
  const markerBoxes = markers.map(({ box }) => box);
  const { partition, partitionShort } = words.spaceTime;
  const bandLabel =
    [partition, partitionShort]
      .map((text) =>
        placeBandLabel(bands, markerBoxes, text, layout, [labelsLeft, Math.min(width, reachedX)]),
      )
      .find((label) => label !== null) ?? null;
  for (const box of bandLabel === null ? bands : [...bands, bandLabel]) collisions.addBox(box);
  const lines = shown.flatMap((flight) => {
    const drawn = messageLineOf(flight, bands, layout, x);
    if (drawn === null) return [];
    const part = partOf(flight.exchange);
    // Let labels cover the lines of messages that are unrelated to the current step.
    if (part !== 'unrelated') collisions.addLine(drawn.line);
    return [{ flight, part, ...drawn }];
  });
  for (const box of markerBoxes) collisions.addBox(box);
  // Between close lanes, a long label would cover the fan. The request's interval names the command then.
  const isTight =
    layout.clientMiddles.length > 0 && layout.pitch < MIN_PITCH_FOR_COMMANDS_EM * layout.em;
  function labelOf(event: SpaceTimeNodeEvent): string {
    if (event.kind !== 'store') return laneEventLabel(event, words);
    if (!traffic.axis.hasSlot(event.event)) return words.spaceTime.lateCopy(event.index);
    return isTight || isLaterCopy(event, traffic.events)
      ? words.spaceTime.copy(event.index)
      : laneEventLabel(event, words);
  }
  const failureLabels = new Map<SpaceTimeNodeEvent, PlacedLabel | null>();
  const labelled = new Set<string>();
  for (const kind of FAILURES) {
    for (const [i, { event, box }] of markers.entries()) {
      if (event.kind !== kind) continue;
      const text = labelOf(event);
      // A server that refuses several times for one reason needs only one label.
      const key = `${event.node} ${text}`;
      const label =
        labelled.has(key) || box.x + box.width < labelsLeft
          ? null
          : ((kind === 'delete'
              ? placeLabelAlongLane(event, box, text, layout, collisions, reachedX)
              : null) ??
            placeEventLabel(markers, i, text, layout, collisions, reachedX) ??
            placeMainLabel(event, box, text, layout, collisions, reachedX));
      if (label !== null) labelled.add(key);
      failureLabels.set(event, label);
    }
  }
  // A long picture and a run by hand are read as a whole, so their main events get labels before any message does.
  const mainMarkers = MAIN_EVENTS.flatMap((kinds) =>
    markers.filter(
      ({ event }) => kinds.includes(event.kind) && (isLong || traffic.axis.hasSlot(event.event)),
    ),
  );
  // One label explains the marker of all elections.
  const election = markers.find(
    ({ event, box }) => event.kind === 'election' && box.x > labelsLeft,
  );
  if (isLong && election !== undefined) mainMarkers.push(election);
  const mainLabels = new Map(
    mainMarkers.map(({ event, box }) => [
      event,
      placeMainLabel(event, box, labelOf(event), layout, collisions, reachedX),
    ]),
  );
  const deletionLabels = [...failureLabels].flatMap(([{ kind }, label]) =>
    kind === 'delete' ? (label ?? []) : [],
  );
  const glyphs: (Point | null)[] = [];
  // A message that waited at a frozen server has two lines, and needs only one label.
  const cause = lines.find(
    ({ part, flight }) => part === 'cause' && isMainCause(flight.exchange),
  )?.flight;
  let placedCauseLabel: PlacedLabel | null = null;
  for (const { flight, line, endsAtBand } of lines) {
    // By hand, a square and its label show where an entry is stored, and the entry's glyph would hide the fan.
    const isShownBySquare =
      flight.byHand === 'delivered' && flight !== cause && carriesEntries(flight.exchange);
    const hasGlyph = !endsAtBand && flight.byHand !== 'lost' && !isShownBySquare;
    const glyph = hasGlyph ? placeGlyph(flight, line, layout, collisions) : null;
    glyphs.push(glyph);
    if (flight !== cause) continue;
    const keepClear = [...markerBoxes, ...deletionLabels];
    if (glyph !== null) keepClear.push(glyphBoxAt(glyph, flight.exchange, layout));
    placedCauseLabel = placeCauseLabel(causeLabel, line, layout, collisions, keepClear, labelsLeft);
  }
  const uncoveredLabels = markers
    .map(({ event }) => failureLabels.get(event) ?? mainLabels.get(event))
    .map((label) =>
      label && placedCauseLabel && boxesCollide(label, placedCauseLabel) ? null : label,
    );
  // While the clock stands still, the pale future would cut a label in two.
  const edgeOf = ({ event }: SpaceTimeNodeEvent): number =>
    traffic.axis.hasSlot(event) ? reachedX : Infinity;
  const events = markers.map(({ event, point }, i) => ({
    ...point,
    key: `${event.event} ${event.node} ${event.kind} ${i}`,
    event,
    isQuiet: isEventOfSubject?.(event) === false,
    label:
      // A request's own interval names it.
      (event.kind === 'request' && layout.clientMiddles.length > 0) ||
      failureLabels.get(event) === null
        ? null
        : (uncoveredLabels[i] ??
          placeEventLabel(markers, i, labelOf(event), layout, collisions, edgeOf(event))),
  }));
  const flights: PlacedMessage[] = [];
  for (const [i, { flight, part, line, endsAtBand }] of lines.entries()) {
    const glyph = glyphs[i] ?? null;
    const name = shortMessageLabel(flight, words.spaceTime);
    // Label only one lost message, one heartbeat and one reply to a heartbeat. A partition's band has its own label.
    const isRoutine = flight.byHand === undefined && isDrawnAsPlainLine(flight.exchange);
    const isRepeated =
      (flight.lost || isRoutine || part === 'answer') &&
      flights.some(({ label }) => label?.text === name);
    // Among events chosen by hand, a message's name could be mistaken for that of another message or an event.
    const text =
      isRoutineDelivery(flight) ||
      endsAtBand ||
      isRepeated ||
      part === 'unrelated' ||
      part === 'cause'
        ? ''
        : name;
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
    flights.push({
      key,
      flight,
      line,
      arrives: reachesReceiver(flight),
      part,
      isImportant: isEventOfSubject === undefined && traffic.important.has(key),
      glyph,
      label,
    });
  }
  const timers = traffic.timers.flatMap((timer) =>
    placeTimerLabel(timer, traffic.axis, layout, x, words, collisions),
  );
  flights.sort((a, b) => a.flight.sentAt - b.flight.sentAt);
  return { flights, events, timers, bands, bandLabel };
}

/** Places the partition label at the first place in a band where it is visible and covers no marker. */
function placeBandLabel(
  bands: readonly Box[],
  markers: readonly Box[],
  text: string,
  { em }: SpaceTimeLayout,
  [left, right]: readonly [number, number],
): PlacedLabel | null {
  const [height, padding] = [LINE_HEIGHT_EM * em, 2 * LABEL_PADDING_EM * em];
  const width = textWidth(text, FONT_SIZE_EM * em);
  for (const band of bands) {
    const start = Math.max(left, band.x);
    const markerEnds = markers.map((box) => box.x + box.width).filter((end) => end > start);
    for (const x of [start, ...markerEnds]) {
      const label = { x: x + padding, y: band.y + (band.height - height) / 2, width, height, text };
      const fits = label.x + width <= Math.min(right, band.x + band.width);
      if (fits && !markers.some((box) => boxesCollide(box, label))) return label;
    }
  }
  return null;
}

/** True if a message is drawn as a plain line: a heartbeat, or a positive reply to one. */
export function isDrawnAsPlainLine(exchange: Exchange): boolean {
  return isHeartbeat(exchange) && (exchange.phase === 'request' || hasPositiveReply(exchange));
}

const carriesEntries = (exchange: Exchange): boolean =>
  exchange.path === '/append_entries' && exchange.phase === 'request' && !isHeartbeat(exchange);

/** True if a message was delivered by hand in its turn, and is a request or a positive reply. */
const isRoutineDelivery = ({ byHand, exchange }: MessageFlight): boolean =>
  byHand === 'delivered' && (exchange.phase === 'request' || hasPositiveReply(exchange));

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
  // A candidate's lane is thicker, and covers the top of the wedge.
  const covered = timer.cause === 'election' ? (layout.thick - layout.thin) / 2 : 0;
  if (timer.cause === null || wedge === null || wedge.heightAt(wedge.to) < em + covered) return [];
  const text = words.spaceTime.timer[timer.cause];
  const width = textWidth(text, FONT_SIZE_EM * em);
  const left = x(timer.from) + LABEL_PADDING_EM * em;
  const right = Math.min(x(wedge.to), layout.width) - width - LABEL_PADDING_EM * em;
  const candidates = [];
  for (let at = left; at <= right && candidates.length < 8; at += 1.7 * em) {
    candidates.push({ x: at, y: wedge.top + covered + 1, width, height: em, text });
  }
  const label = collisions.claimFirstFree(candidates);
  return label === null ? [] : [label];
}
