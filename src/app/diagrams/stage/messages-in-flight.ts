import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import { findNodePlacement, type StageGeometry, type NodePlacement } from './geometry.js';
import { laneBetween, type MessageLane } from './message-lanes.js';

export interface StageMessage {
  readonly key: string;
  readonly exchange: Exchange;
  readonly lane: MessageLane;
  readonly from: NodePlacement;
  readonly to: NodePlacement;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

/** A crashed server sends nothing. The caller's connection error only travels like a reply inside the simulation. */
export function isConnectionError({ phase, reply }: Exchange): boolean {
  return phase === 'reply' && reply?.failure != null && reply.failure !== 'bad-answer';
}

/** Messages between nodes. If several wait at a frozen node, there is one for each sender. */
export function stageMessagesOf(
  geometry: StageGeometry,
  exchanges: readonly Exchange[],
): readonly StageMessage[] {
  const heldLinks = new Set<string>();
  return exchanges.flatMap((exchange) => {
    const flight = isConnectionError(exchange) ? null : toStageFlight(exchange, geometry);
    if (flight === null) return [];
    if (isInFlight(exchange)) return flight;
    const link = `${flight.from.id}>${flight.to.id}`;
    if (!exchange.held || heldLinks.has(link)) return [];
    heldLinks.add(link);
    return flight;
  });
}

function toStageFlight(exchange: Exchange, geometry: StageGeometry): StageMessage | null {
  const { id, phase, reply } = exchange;
  const isReply = phase === 'reply';
  const ends = [exchange.from, exchange.to].map((end) => findNodePlacement(geometry, end));
  const [from, to] = isReply ? ends.toReversed() : ends;
  if (from === undefined || to === undefined) return null;
  return {
    key: `${id}${phase}${exchange.lost ? '!' : ''}`,
    exchange,
    lane: laneBetween(geometry, from, to),
    from,
    to,
    sentAt: isReply ? (reply?.sentAt ?? 0) : exchange.sentAt,
    arrivesAt: isReply ? (reply?.arrivesAt ?? 0) : exchange.arrivesAt,
  };
}
