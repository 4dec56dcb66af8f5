import type { RpcBodies } from '../raft/messages.js';
import type { NodeId } from '../raft/node.js';
import type { ClientReply, ClientRequest } from '../server/raft-server.js';

/**
 * Reasons why a caller gets no HTTP reply: no process listens, the process crashed before it replied, the call timed
 * out, or a real process sent an invalid reply.
 */
export type ExchangeFailure =
  | 'connection-refused'
  | 'connection-reset'
  | 'timed-out'
  | 'bad-answer';

/** A reply: a status with its JSON body, or the failure that the caller sees. Times in ms. */
export type ExchangeReply<Body> = { readonly sentAt: number; readonly arrivesAt: number } & (
  | { readonly status: 200 | 503; readonly body: Body; readonly failure: null }
  | { readonly status: null; readonly body: null; readonly failure: ExchangeFailure }
);

/** Reasons for a lost message: a cut link, a user who dropped it, or chance. */
export type MessageLossReason = 'cut' | 'dropped' | 'chance';

/** The bodies of every call by its path: those of Raft, and a client's. */
export interface ExchangeBodiesByPath extends RpcBodies {
  readonly '/request': {
    readonly request: ClientRequest;
    readonly reply: ClientReply;
  };
}

export type ExchangePath = keyof ExchangeBodiesByPath;

export interface ExchangeForPath<Path extends ExchangePath> {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly path: Path;
  readonly request: ExchangeBodiesByPath[Path]['request'];
  readonly sentAt: number;
  /**
   * The number of the event that sent the current message, which is the request or the reply. Events chosen by hand
   * share one time, so only this gives their order. It is missing for a client's call, and for real servers.
   */
  readonly sentInEvent?: number;
  /** The time that the caller's clock has skipped since `sentAt`, because its timers were fired early. */
  readonly skippedMs?: number;
  /** Set if the leader began another attempt to replicate to the receiver after this request, in the same ms. */
  readonly precedesAttempt?: true;
  readonly arrivesAt: number;
  readonly reply: ExchangeReply<ExchangeBodiesByPath[Path]['reply']> | null;
  /**
   * Progress of the exchange: request in flight, being served, reply in flight, or silent after a loss that the caller
   * has not noticed yet.
   */
  readonly phase: 'request' | 'served' | 'reply' | 'silent';
  /** The reason why the message in flight will be lost; null if it will arrive. */
  readonly lost: MessageLossReason | null;
  /** True while the message waits for a frozen process. */
  readonly held: boolean;
  /** True if the caller has timed out or crashed, so that nobody reads the reply. */
  readonly abandoned: boolean;
  /** The id of the client's original call if this exchange forwards its command, otherwise null. */
  readonly onBehalfOf: number | null;
}

/** An HTTP exchange: always `POST`, with a JSON body each way. */
export type Exchange<Path extends ExchangePath = ExchangePath> = {
  readonly [P in Path]: ExchangeForPath<P>;
}[Path];

export type VoteExchange = Exchange<'/request_vote'>;
export type AppendExchange = Exchange<'/append_entries'>;
export type ClientExchange = Exchange<'/request'>;

/** The caller of exchanges from outside the cluster. */
export const CLIENT_SENDER_ID = 'client';

/** Time in ms after which a call without a reply has failed. */
export const EXCHANGE_TIMEOUT_MS = 1000;

/**
 * The time of the exchange's next event: an arrival or the caller's timeout. While the reply waits for a frozen caller,
 * that timeout is suspended.
 */
export function exchangeDueAt(exchange: Exchange): number {
  const arrival = arrivalTimeOf(exchange);
  const isReplyHeld = exchange.held && exchange.phase === 'reply';
  if (exchange.abandoned || isReplyHeld) return arrival;
  return Math.min(arrival, exchange.sentAt + EXCHANGE_TIMEOUT_MS);
}

/** The time at which the message in flight arrives; Infinity if there is none or the receiver is frozen. */
export function arrivalTimeOf(exchange: Exchange): number {
  if (exchange.held) return Infinity;
  if (exchange.phase === 'request') return exchange.arrivesAt;
  if (exchange.phase === 'reply') return exchange.reply?.arrivesAt ?? Infinity;
  return Infinity;
}

/** Returns the time at which the request was sent, by the caller's own clock. */
export const sentAtByCallerClock = ({ sentAt, skippedMs = 0 }: Exchange): number =>
  sentAt - skippedMs;

/** True if the receiver has the request and has not replied yet. */
export function isAwaitingReceiver({ phase, held }: Exchange): boolean {
  return phase === 'served' || (phase === 'request' && held);
}

/** True if a message of this exchange is between two nodes. */
export function isInFlight(exchange: Exchange): boolean {
  return !exchange.held && (exchange.phase === 'request' || exchange.phase === 'reply');
}

/** True for a request that has not arrived yet. One that the user has dropped stays in the world until the clock runs. */
export const isPendingRequest = ({ phase, lost }: Exchange): boolean =>
  phase === 'request' && lost !== 'dropped';

/** A copy whose message arrives at another time, in ms. */
export function withArrivalTime(exchange: Exchange, time: number): Exchange {
  if (exchange.reply === null) return { ...exchange, arrivesAt: time };
  return { ...exchange, reply: { ...exchange.reply, arrivesAt: time } } as Exchange;
}
