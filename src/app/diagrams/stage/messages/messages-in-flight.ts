import { pairs } from 'd3';
import { isInFlight, type Exchange } from '../../../../core/simulation/exchange.js';
import { findNodePlacement, type StageGeometry, type NodePlacement } from '../geometry.js';
import { GLYPH_BASE_TEXT_SIZE_PX, messageGlyphOf, type MessageGlyph } from './message-glyphs.js';
import { laneBetween, laneLength, type MessageLane } from './message-lanes.js';
import {
  scaleShapeSize,
  unobstructedLaneRange,
  type MessageShapeSize,
} from './message-shape-geometry.js';

/**
 * In a stopped picture, a message has caused the current step, is an answer that a round draws in place of such a
 * message, is otherwise part of the subject, or is unrelated.
 */
export type MessageRoleInStep = 'cause' | 'answer' | 'effect' | 'unrelated';

/** True for a message that gets the yellow highlight. */
export const isHighlightedRole = (role: MessageRoleInStep | null | undefined): boolean =>
  role === 'cause' || role === 'answer';

export interface StageMessage {
  readonly key: string;
  readonly exchange: Exchange;
  readonly lane: MessageLane;
  readonly from: NodePlacement;
  readonly to: NodePlacement;
  readonly sentAt: number;
  readonly arrivesAt: number;
  readonly glyph: MessageGlyph;
  /** The glyph's size on the stage. */
  readonly size: MessageShapeSize;
  /** The fractions of the lane at which the glyph starts and arrives. */
  readonly course: readonly [first: number, last: number];
  /** The number of messages that this glyph represents. It is above 1 if similar messages were merged. */
  readonly count: number;
  readonly part: MessageRoleInStep | null;
}

/** The limits on a glyph's width: a fraction of its lane's length, and a multiple of a server disc's radius. */
const GLYPH_ROOM = { ofLane: 0.9, inRadii: 4 };

/**
 * Chooses a message's glyph to fit the shortest lane between neighbours, so that all copies of a message look alike.
 * The server discs' radius also limits it, because small discs mean a crowded stage.
 */
function chooseGlyph(
  exchange: Exchange,
  geometry: StageGeometry,
  showsTermsAlone: boolean,
): MessageGlyph {
  const { disc, em, spots } = geometry;
  const lengths = pairs(spots, (from, to) => laneLength(cachedLane(geometry, from, to)));
  const room = Math.min(GLYPH_ROOM.ofLane * Math.min(...lengths), GLYPH_ROOM.inRadii * disc);
  return messageGlyphOf(
    exchange,
    (room * GLYPH_BASE_TEXT_SIZE_PX) / em,
    showsTermsAlone,
    spots.length - 1,
  );
}

/**
 * Returns true if the reply is a connection error. The simulation delivers it like a reply, although a crashed server
 * sends nothing.
 */
export function isConnectionError({ phase, reply }: Exchange): boolean {
  return phase === 'reply' && reply?.failure != null && reply.failure !== 'bad-answer';
}

/** Returns the factor by which a message is drawn smaller than its `size`. */
export const drawnScaleOf = ({ part }: StageMessage): number => (part === 'unrelated' ? 0.6 : 1);

export const isSameMessage = (a: Exchange, b: Exchange): boolean =>
  a.id === b.id && a.phase === b.phase;

/** Returns an exchange with its latest message in flight, so that a lost one can still be drawn. */
export const asInFlight = (exchange: Exchange): Exchange => ({
  ...exchange,
  phase: exchange.reply === null ? 'request' : 'reply',
});

/** Returns the exchanges to draw. A lost message stays crossed out on its link for as long as it is the subject. */
export function withLostMessages(
  exchanges: readonly Exchange[],
  ofSubject: readonly Exchange[],
): readonly Exchange[] {
  return exchanges.map((exchange) => {
    if (exchange.phase !== 'silent' || exchange.lost === null) return exchange;
    const lost = asInFlight(exchange);
    return ofSubject.some((one) => isSameMessage(one, lost)) ? lost : exchange;
  });
}

/**
 * Lists the messages between nodes, oldest first. Of the messages that wait at a frozen node, only one per sender is
 * listed.
 */
export function stageMessagesOf(
  geometry: StageGeometry,
  exchanges: readonly Exchange[],
  showsTermsAlone = false,
): readonly StageMessage[] {
  const heldLinks = new Set<string>();
  const messages = exchanges.flatMap((exchange) => {
    const flight = isConnectionError(exchange)
      ? null
      : toStageFlight(exchange, geometry, showsTermsAlone);
    if (flight === null) return [];
    if (isInFlight(exchange)) return flight;
    const link = `${flight.from.id}>${flight.to.id}`;
    if (!exchange.held || heldLinks.has(link)) return [];
    heldLinks.add(link);
    return flight;
  });
  return messages.toSorted((a, b) => a.sentAt - b.sentAt);
}

function toStageFlight(
  exchange: Exchange,
  geometry: StageGeometry,
  showsTermsAlone = false,
): StageMessage | null {
  const { id, phase, reply } = exchange;
  const isReply = phase === 'reply';
  const ends = [exchange.from, exchange.to].map((end) => findNodePlacement(geometry, end));
  const [from, to] = isReply ? ends.toReversed() : ends;
  if (from === undefined || to === undefined) return null;
  const lane = cachedLane(geometry, from, to);
  const glyph = chooseGlyph(exchange, geometry, showsTermsAlone);
  const size = scaleShapeSize(geometry.em / GLYPH_BASE_TEXT_SIZE_PX, glyph.size);
  return {
    key: `${id}${phase}${exchange.lost ? '!' : ''}`,
    exchange,
    lane,
    from,
    to,
    sentAt: isReply ? (reply?.sentAt ?? 0) : exchange.sentAt,
    arrivesAt: isReply ? (reply?.arrivesAt ?? 0) : exchange.arrivesAt,
    glyph,
    size,
    course: unobstructedLaneRange(lane, [from, to], size, geometry),
    count: 1,
    part: null,
  };
}

const lanesByGeometry = new WeakMap<StageGeometry, Map<string, MessageLane>>();

/**
 * Returns the lane between two nodes. It is cached, because finding its bend is too slow to repeat after every event.
 */
function cachedLane(geometry: StageGeometry, from: NodePlacement, to: NodePlacement): MessageLane {
  const lanes = lanesByGeometry.get(geometry) ?? new Map<string, MessageLane>();
  const link = `${from.id}>${to.id}`;
  const lane = lanes.get(link) ?? laneBetween(geometry, from, to);
  lanesByGeometry.set(geometry, lanes.set(link, lane));
  return lane;
}
