/* Follows one request and its reply through a run, but never beyond the playhead. */
import type { Moment } from '../../core/history/moment.js';
import { EXCHANGE_TIMEOUT_MS, type Exchange } from '../../core/simulation/exchange.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { annotateEvent } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';
import type { PastMoments } from '../spans/span-events.js';
import { hasLogChanged } from '../spans/span-changes.js';

export interface FollowedMessage {
  /** The exchange as it was last seen. */
  readonly exchange: Exchange;
  /** The event in which a running receiver got the request. It is null before that, and for a copy of a reply. */
  readonly receipt: RunEvent | null;
  /** Why the receiver did not reply, if it stopped before or after it got the request. */
  readonly receiverFailure: 'was-down' | 'crashed' | null;
  /** Why the sender no longer waits for a reply that it has not got. */
  readonly senderFailure: 'crashed' | 'gave-up' | null;
  readonly isAnswered: boolean;
  /** The event in which the sender got the reply, if that event has facts. */
  readonly answer: RunEvent | null;
  /** True once no message of the exchange is left in the network. */
  readonly hasEnded: boolean;
  /** True if the receiver's log has changed since it got the request. */
  readonly isOvertaken: boolean;
  readonly isReceiverDown: boolean;
  /** The votes that the sender now has in the election of its request. It is null unless it is a candidate there. */
  readonly senderVotes: number | null;
  /** True if the sender's matchIndex for any follower has changed since it got the reply. */
  readonly hasNewerCopies: boolean;
}

export interface ReplayablePast extends PastMoments {
  readonly atTime: (time: number) => Moment;
}

/**
 * Returns a function that tells what has become of an exchange at a moment of a branch. It replays only the events since
 * its last call, so the moments must not go back. The result keeps its identity until something happens to the exchange.
 */
export function followMessage(
  past: ReplayablePast,
  exchange: Exchange,
): (now: Moment) => FollowedMessage {
  let cursor = momentBeforeSending(past, exchange);
  let message: FollowedMessage = {
    exchange,
    receipt: null,
    receiverFailure: null,
    senderFailure: null,
    isAnswered: false,
    answer: null,
    hasEnded: false,
    isOvertaken: false,
    isReceiverDown: false,
    senderVotes: null,
    hasNewerCopies: false,
  };
  return (now) => {
    while (!message.hasEnded && cursor.world.events < now.world.events) {
      const next = cursor.world.events + 1 === now.world.events ? now : past.peek(cursor);
      if (next === cursor) break;
      message = afterEvent(message, cursor, next);
      cursor = next;
    }
    message = withSenderIn(now.world, withReceiverIn(now.world, message));
    return message;
  };
}

function withReceiverIn(world: World, message: FollowedMessage): FollowedMessage {
  const { exchange, receipt } = message;
  const isOvertaken = receipt !== null && hasLogChanged(exchange.to, receipt.after, world);
  const isReceiverDown = isDown(world, exchange.to);
  return isOvertaken === message.isOvertaken && isReceiverDown === message.isReceiverDown
    ? message
    : { ...message, isOvertaken, isReceiverDown };
}

function withSenderIn(world: World, message: FollowedMessage): FollowedMessage {
  const { exchange, answer } = message;
  const [then, now] = [answer?.after ?? world, world].map(
    (one) => findServer(one, exchange.from)?.node,
  );
  const isCounting =
    exchange.path === '/request_vote' && now?.candidacy?.term === exchange.request.term;
  const senderVotes = isCounting ? now.candidacy.granted.length : null;
  const hasNewerCopies = world.servers.some(
    ({ id }) => then?.leadership?.matchIndex[id] !== now?.leadership?.matchIndex[id],
  );
  return senderVotes === message.senderVotes && hasNewerCopies === message.hasNewerCopies
    ? message
    : { ...message, senderVotes, hasNewerCopies };
}

/** Returns a moment before the exchange's current message was sent. For a reply, that is before the request arrived. */
function momentBeforeSending(past: ReplayablePast, exchange: Exchange): Moment {
  if (exchange.sentInEvent !== undefined) return past.at(Math.max(0, exchange.sentInEvent - 1));
  const { sentAt } = exchange.reply ?? exchange;
  return sentAt < 1 ? past.at(0) : past.atTime(sentAt - 1);
}

const isDown = (world: World, id: string): boolean => findServer(world, id)?.status === 'down';

function afterEvent(message: FollowedMessage, before: Moment, after: Moment): FollowedMessage {
  const { id, from, to } = message.exchange;
  const [was, is] = [before, after].map(({ world }) =>
    world.exchanges.find((one) => one.id === id),
  );
  const delivered = findReceivedExchange(before.world, after.world);
  const received = delivered?.id === id ? delivered : null;
  if (was === is && received === null) return message;
  const exchange = is ?? received ?? was ?? message.exchange;
  const event = received && annotateEvent(before.world, after);
  const isAnswered =
    received?.phase === 'reply' && !received.abandoned && received.reply?.body != null;
  const hasEnded = is === undefined || is.phase === 'silent';
  const hasFailed =
    was?.reply === null &&
    exchange.lost === null &&
    isDown(after.world, to) &&
    (is === undefined ? !isDown(after.world, from) || was.abandoned : is.reply?.failure != null);
  const failure = isDown(before.world, to) ? 'was-down' : 'crashed';
  const isAbandoned = !isAnswered && (is === undefined || is.abandoned);
  return {
    ...message,
    exchange,
    receipt: received?.phase === 'request' && !hasFailed ? event : message.receipt,
    receiverFailure: hasFailed ? failure : message.receiverFailure,
    senderFailure: message.senderFailure ?? (isAbandoned ? whyAbandoned(exchange, after) : null),
    isAnswered,
    answer: isAnswered ? event : null,
    hasEnded,
  };
}

/** Returns null if the run does not say, which happens with real servers. */
function whyAbandoned(exchange: Exchange, { world }: Moment): FollowedMessage['senderFailure'] {
  if (world.time >= exchange.sentAt + EXCHANGE_TIMEOUT_MS) return 'gave-up';
  return exchange.abandoned || isDown(world, exchange.from) ? 'crashed' : null;
}

export type RequestProgress =
  | 'sent'
  /** The request waits for a frozen receiver. */
  | 'held'
  /** The request is on its way to a server that is down. */
  | 'down'
  | 'lost'
  | 'was-down'
  | 'crashed'
  | 'received'
  /** The run does not say how the request ended, which happens with real servers. */
  | 'unknown';

export function requestProgressOf(message: FollowedMessage): RequestProgress {
  const { exchange, receipt, receiverFailure, hasEnded } = message;
  const { reply, lost, held } = exchange;
  if (receiverFailure !== null) return receiverFailure;
  // A copy of a connection error has no past, and a real server may only be known by its error.
  if (reply?.failure === 'connection-refused') return 'was-down';
  if (reply?.failure != null) return reply.failure === 'connection-reset' ? 'crashed' : 'unknown';
  if (receipt !== null || reply !== null) return 'received';
  if (lost !== null) return 'lost';
  if (hasEnded) return 'unknown';
  if (message.isReceiverDown) return 'down';
  return held ? 'held' : 'sent';
}

export type ReplyProgress =
  | 'sent'
  /** The reply waits for a frozen sender. */
  | 'held'
  | 'lost'
  | 'crashed'
  | 'gave-up'
  | 'received'
  | 'unknown';

/** Returns null unless the receiver has replied, or would reply if the sender still waited. */
export function replyProgressOf(message: FollowedMessage): ReplyProgress | null {
  const { exchange, senderFailure, isAnswered, hasEnded } = message;
  if (requestProgressOf(message) !== 'received') return null;
  if (isAnswered) return 'received';
  if (exchange.reply !== null && exchange.lost !== null) return 'lost';
  if (senderFailure !== null) return senderFailure;
  if (hasEnded) return 'unknown';
  if (exchange.reply === null) return null;
  return exchange.held ? 'held' : 'sent';
}
