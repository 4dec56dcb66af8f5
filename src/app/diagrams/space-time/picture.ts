import type {
  Flight,
  LaneEvent,
  TimerStretch,
  Traffic,
} from '../../../teaching/explain/traffic.js';
import { legOf } from '../../../teaching/explain/traffic.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { Box, Point } from '../stage/geometry.js';
import { isHeartbeat } from '../stage/glyphs.js';
import { textWidth } from '../../ui/text-width.js';
import { saysYes } from '../stage/message-words.js';
import { reachOf, shortLabel } from './calls.js';
import { Board, boxAround, pointAt, type Line } from './boxes.js';
import { fuseOf, middleOf, type Layout } from './layout.js';
import { eventLabel, type Words } from './words.js';

/** A text and the box that it fills, in px. */
export interface Label extends Box {
  readonly text: string;
}

export interface DrawnFlight {
  readonly key: string;
  readonly flight: Flight;
  /** The path that the message covers. A lost message stops on the way. */
  readonly line: Line;
  readonly arrives: boolean;
  /** The place of its glyph, or null if it has none or there is no room. */
  readonly glyph: Point | null;
  readonly label: Label | null;
}

export interface DrawnEvent extends Point {
  readonly key: string;
  readonly event: LaneEvent;
  readonly label: Label | null;
}

/** Messages and events with their places in px. */
export interface Picture {
  readonly flights: readonly DrawnFlight[];
  readonly events: readonly DrawnEvent[];
  /** The reasons why election timers were set, below the lanes. */
  readonly timers: readonly Label[];
}

/** Maximum number of messages that can be told apart. */
const MOST_FLIGHTS = 150;
/** The fraction of its path at which a lost message stops. */
const LOST_AT = 0.8;
/** Height of a line and width of a character, in em. */
const LINE_HEIGHT = 1.15;
const LETTER = 0.51;
const BOLD_LETTER = 0.545;
/** Space around a label, in em. */
const AIR = 0.3;

/** True if there are too many messages to draw without zooming in. */
export function isCrowded({ flights }: Traffic): boolean {
  return flights.length > MOST_FLIGHTS;
}

/** Finds a place for everything. The places of marks are fixed, then come glyphs, then labels. */
export function compose(
  traffic: Traffic,
  layout: Layout,
  x: (time: number) => number,
  words: Words,
): Picture {
  const shown = isCrowded(traffic) ? [] : traffic.flights;
  const { width } = layout;
  const board = new Board({ x: 0, y: 0, width, height: layout.axis });
  for (const y of layout.middles) {
    board.put(boxAround({ x: width / 2, y }, 3 * width, layout.thin + 2));
  }
  const lines = shown.flatMap((flight) => {
    const line = lineOf(flight, layout, x);
    if (line === null) return [];
    board.draw(line);
    return [{ flight, line }];
  });
  const marks = marksOf(traffic.events, layout, x);
  for (const { box } of marks) board.put(box);
  const glyphs = lines.map(({ flight, line }) => glyphFor(flight, line, layout, board));
  const events = marks.map(({ event, point }, i) => ({
    ...point,
    key: `${event.event} ${event.node} ${event.kind} ${i}`,
    event,
    label: labelOfEvent(marks, i, eventLabel(event, words), layout, board),
  }));
  const flights = lines.map(({ flight, line }, i) => ({
    key: legOf(flight.exchange),
    flight,
    line,
    arrives: arrives(flight),
    glyph: glyphs[i] ?? null,
    label: labelOfFlight(
      shortLabel(flight, words.spaceTime),
      flight,
      line,
      glyphs[i] ?? null,
      layout,
      board,
    ),
  }));
  const timers = traffic.timers.flatMap((timer) => labelOfTimer(timer, layout, x, words, board));
  return { flights, events, timers };
}

function arrives({ lost, endsAt, arrivesAt }: Flight): boolean {
  return !lost && endsAt >= arrivesAt;
}

/** The line between two lanes, in px, or null if an end has no lane. */
function lineOf(flight: Flight, layout: Layout, x: (time: number) => number): Line | null {
  const from = middleOf(layout, flight.from);
  const to = middleOf(layout, flight.to);
  if (from === null || to === null) return null;
  const off = (layout.thick / 2 + 2) * Math.sign(to - from);
  const whole = {
    from: { x: x(flight.sentAt), y: from + off },
    to: { x: x(flight.arrivesAt), y: to - off },
  };
  if (arrives(flight)) return whole;
  const share = (flight.endsAt - flight.sentAt) / (flight.arrivesAt - flight.sentAt || 1);
  return { from: whole.from, to: pointAt(whole, Math.min(share, flight.lost ? LOST_AT : 1)) };
}

interface Mark {
  readonly event: LaneEvent;
  readonly point: Point;
  readonly box: Box;
}

/** The marks of the events. If two fall on the same time and lane, the later one is placed beside the earlier one. */
function marksOf(
  events: readonly LaneEvent[],
  layout: Layout,
  x: (time: number) => number,
): readonly Mark[] {
  const last = new Map<string, Mark>();
  return events.map((event) => {
    const before = last.get(event.node);
    const mark = markOf(event, layout, x);
    const beside = (before?.point.x ?? -Infinity) + 24 * layout.scale;
    const moved = event.at === before?.event.at ? movedTo(beside, mark) : mark;
    last.set(event.node, moved);
    return moved;
  });
}

function movedTo(x: number, { event, point, box }: Mark): Mark {
  return { event, point: { ...point, x }, box: { ...box, x: box.x + x - point.x } };
}

function markOf(event: LaneEvent, layout: Layout, x: (time: number) => number): Mark {
  const middle = middleOf(layout, event.node) ?? 0;
  const up = event.kind === 'request' ? layout.thick / 2 + 6 * layout.scale : 0;
  const point = { x: x(event.at), y: middle - up };
  return { event, point, box: boxAround(point, 26 * layout.scale, 26 * layout.scale) };
}

/** True if a message is drawn as a plain line: a heartbeat, or a positive reply to one. */
export function isPlain(exchange: Exchange): boolean {
  return isHeartbeat(exchange) && (exchange.phase === 'request' || saysYes(exchange));
}

/**
 * A glyph is placed between two lanes, preferably near the receiver's lane, where messages from the same sender are
 * furthest apart.
 */
function glyphFor(flight: Flight, line: Line, layout: Layout, board: Board): Point | null {
  const { exchange } = flight;
  if (isPlain(exchange) || !layout.hasGlyphs) return null;
  const gaps = Math.abs(layout.ids.indexOf(flight.from) - layout.ids.indexOf(flight.to));
  const shares = Array.from({ length: gaps }, (_, i) => (i + 0.5) / gaps);
  if (exchange.phase !== 'reply') shares.reverse();
  const width = 2 * reachOf(exchange) * layout.scale + 4;
  const height = 30 * layout.scale;
  for (const share of flight.lost ? [0.45 / gaps] : shares) {
    const point = pointAt(line, share);
    const box = boxAround(point, width, height);
    if (!board.isFree(box)) continue;
    board.put(box);
    return point;
  }
  return null;
}

/**
 * The label of an event is placed above its lane, on the side of what it describes: after a mark that starts
 * something, such as a leader's term, and before a mark that ends something. If that space is taken, it goes right
 * above the mark or below the lane. It never covers another mark of the same lane, since it would seem to belong to
 * that one.
 */
function labelOfEvent(
  marks: readonly Mark[],
  own: number,
  text: string,
  layout: Layout,
  board: Board,
): Label | null {
  const { event, box: mark } = marks[own] as Mark;
  const [height, air] = [LINE_HEIGHT * layout.em, AIR * layout.em];
  const width = textWidth(text) * BOLD_LETTER * layout.em + air;
  const middle = mark.y + mark.height / 2;
  const above = middle - layout.thick / 2 - height - air;
  const at = (x: number, y: number) => ({ x, y, width, height, text });
  const centre = mark.x + mark.width / 2 - width / 2;
  const right = mark.x + mark.width + air;
  const left = mark.x - width - air;
  const begins = event.kind === 'leader' || event.kind === 'crash';
  const over = (x: number) => at(x, mark.y - height);
  const below = middle + layout.thick / 2 + air;
  const places = begins
    ? [at(right, above), over(mark.x), over(centre), at(right, below)]
    : [
        at(left, above),
        over(mark.x + mark.width - width),
        over(centre),
        at(right, above),
        at(left, below),
        at(right, below),
      ];
  const isOwn = (place: Label) =>
    !marks.some(
      ({ event: other, point }, i) =>
        i !== own && other.node === event.node && point.x > place.x && point.x < place.x + width,
    );
  return board.take(places.filter(isOwn));
}

/** The label of a message is placed beside its glyph or, without a glyph, beside its line. */
function labelOfFlight(
  text: string,
  { exchange }: Flight,
  line: Line,
  glyph: Point | null,
  layout: Layout,
  board: Board,
): Label | null {
  if (text === '') return null;
  const [height, air] = [LINE_HEIGHT * layout.em, AIR * layout.em];
  const width = textWidth(text) * LETTER * layout.em + air;
  const reach = air + (glyph === null ? 0 : reachOf(exchange) * layout.scale);
  const shares = glyph === null ? [0.5, 0.35, 0.65] : [0];
  const places = shares.flatMap((share) => {
    const { x, y } = glyph ?? pointAt(line, share);
    const skew = glyph === null ? slant(line, height) : 0;
    const top = y - height / 2;
    return [x + reach + skew, x - reach - skew - width].map((left) => ({
      x: left,
      y: top,
      width,
      height,
      text,
    }));
  });
  return board.take(places);
}

/** Sideways movement of a line within half the height of a text, in px. */
function slant({ from, to }: Line, height: number): number {
  const rise = Math.abs(to.y - from.y);
  return rise === 0 ? 0 : (Math.abs(to.x - from.x) / rise) * (height / 2);
}

/** A timer's label is placed inside its wedge, if that is large enough. */
function labelOfTimer(
  timer: TimerStretch,
  layout: Layout,
  x: (time: number) => number,
  words: Words,
  board: Board,
): readonly Label[] {
  const fuse = fuseOf(timer, layout, Infinity);
  const { em } = layout;
  if (timer.cause === null || fuse === null || fuse.high(fuse.to) < em) return [];
  const text = words.spaceTime.timer[timer.cause];
  const width = textWidth(text) * LETTER * em;
  const left = x(timer.from) + AIR * em;
  const right = Math.min(x(fuse.to), layout.width) - width - AIR * em;
  const places = [];
  for (let at = left; at <= right && places.length < 8; at += 1.7 * em) {
    places.push({ x: at, y: fuse.top + 1, width, height: em, text });
  }
  const label = board.take(places);
  return label === null ? [] : [label];
}
