import type { NodeId } from '../../core/raft/node.js';
import type { Exchange } from '../../core/simulation/exchange.js';

/** One message, a request or a reply, with its positions on the run's axis. */
export interface MessageFlight {
  /** The last state of the exchange while this message was in flight. It has the clock's times. */
  readonly exchange: Exchange;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: number;
  /** Where it arrives. If it does not, this is where its line points. */
  readonly arrivesAt: number;
  /** Where its line ends. That is its arrival, or earlier if the server that made the call crashed. */
  readonly endsAt: number;
  readonly lost: boolean;
  /** What became of the message while the clock stood still. It is missing if the clock decided. */
  readonly byHand?: 'delivered' | 'overtaken' | 'lost' | 'waiting';
}

/** Returns a key for the exchange's current message. A request and its reply have different keys. */
export function messageKeyOf({ id, phase }: Pick<Exchange, 'id' | 'phase'>): string {
  return `${id} ${phase}`;
}

/** Returns the message that is in flight, or was the last one, with the clock's times as its positions. */
export function currentFlightOf(exchange: Exchange): MessageFlight {
  const { from, to, reply, phase, lost } = exchange;
  const isReply = phase === 'reply' && reply !== null;
  const { sentAt, arrivesAt } = isReply ? reply : exchange;
  const ends = isReply ? { from: to, to: from } : { from, to };
  return { exchange, ...ends, sentAt, arrivesAt, endsAt: arrivesAt, lost: lost !== null };
}

export function reachesReceiver({ lost, endsAt, arrivesAt, byHand }: MessageFlight): boolean {
  return !lost && endsAt >= arrivesAt && byHand !== 'waiting';
}
