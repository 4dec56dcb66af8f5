/* Follows one request and its reply through a run, but never beyond the playhead. */
import type { Moment } from '../../core/history/moment.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import { annotateEvent } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';
import type { PastMoments } from '../spans/span-events.js';

/** An exchange whose request is checked against the receiver's log. */
export type LogExchange = Exchange<
  '/append_entries' | '/install_snapshot' | '/request_vote' | '/pre_vote'
>;

export const isLogExchange = (exchange: Exchange | null | undefined): exchange is LogExchange =>
  exchange != null && exchange.path !== '/request' && exchange.path !== '/timeout_now';

export interface FollowedMessage {
  /** The exchange as it was last seen. */
  readonly exchange: LogExchange;
  /** The event in which the receiver got the request. It is null before that, and for a copy of a reply. */
  readonly receipt: RunEvent | null;
  readonly isAnswered: boolean;
  /** The event in which the sender got the reply, unless the sender ignored it. */
  readonly answer: RunEvent | null;
  /** True once no message of the exchange is left in the network. */
  readonly hasEnded: boolean;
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
  exchange: LogExchange,
): (now: Moment) => FollowedMessage {
  let cursor = momentBeforeSending(past, exchange);
  let message: FollowedMessage = {
    exchange,
    receipt: null,
    isAnswered: false,
    answer: null,
    hasEnded: false,
  };
  return (now) => {
    while (!message.hasEnded && cursor.world.events < now.world.events) {
      const next = cursor.world.events + 1 === now.world.events ? now : past.peek(cursor);
      if (next === cursor) break;
      message = afterEvent(message, cursor, next);
      cursor = next;
    }
    return message;
  };
}

/** Returns a moment before the exchange's current message was sent. For a reply, that is before the request arrived. */
function momentBeforeSending(past: ReplayablePast, exchange: LogExchange): Moment {
  if (exchange.sentInEvent !== undefined) return past.at(Math.max(0, exchange.sentInEvent - 1));
  const { sentAt } = exchange.reply ?? exchange;
  return sentAt < 1 ? past.at(0) : past.atTime(sentAt - 1);
}

function afterEvent(message: FollowedMessage, before: Moment, after: Moment): FollowedMessage {
  const { id } = message.exchange;
  const [was, is] = [before, after].map(({ world }) =>
    world.exchanges.find((one) => one.id === id),
  );
  const delivered = findReceivedExchange(before.world, after.world);
  const received = delivered?.id === id ? delivered : null;
  if (was === is && received === null) return message;
  const event = received && annotateEvent(before.world, after);
  const isAnswered =
    received?.phase === 'reply' && !received.abandoned && received.reply?.body != null;
  return {
    exchange: [is, received, was].find(isLogExchange) ?? message.exchange,
    receipt: received?.phase === 'request' ? event : message.receipt,
    isAnswered,
    answer: isAnswered ? event : null,
    hasEnded: is === undefined || is.phase === 'silent',
  };
}

export type MessageProgress =
  | 'sent'
  /** The request waits for a frozen receiver. */
  | 'held'
  | 'lost'
  | 'receiver-down'
  | 'replied'
  /** The reply was lost, or the sender no longer waited for it. */
  | 'reply-missed'
  | 'answered'
  /** The run does not say how the exchange ended, which happens with real servers. */
  | 'unknown';

export function progressOf({ exchange, isAnswered, hasEnded }: FollowedMessage): MessageProgress {
  const { reply, lost, held, abandoned } = exchange;
  if (isAnswered) return 'answered';
  if (reply?.failure != null)
    return reply.failure.startsWith('connection-') ? 'receiver-down' : 'unknown';
  if (reply !== null && (abandoned || lost !== null)) return 'reply-missed';
  if (lost !== null) return 'lost';
  if (hasEnded) return 'unknown';
  if (reply !== null) return 'replied';
  return held ? 'held' : 'sent';
}
