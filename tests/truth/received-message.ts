import type { RpcPath } from '../../src/core/raft/messages.js';
import type { ClientExchange, Exchange } from '../../src/core/simulation/exchange.js';
import type { World } from '../../src/core/simulation/world.js';

type RaftExchange = Exchange<RpcPath>;
type Request<E> = E extends Exchange ? E & { readonly leg: 'request' } : never;
type Reply<E> = E extends RaftExchange
  ? Omit<E, 'reply'> & {
      readonly leg: 'reply';
      readonly reply: NonNullable<NonNullable<E['reply']>['body']>;
    }
  : never;

/** A message read by a running node: a request, or the reply to its own request with HTTP status 200. */
export type ReceivedMessage = Request<RaftExchange | ClientExchange> | Reply<RaftExchange>;

export const senderOf = (message: ReceivedMessage | null): string | undefined =>
  message?.leg === 'reply' ? message.to : message?.from;

/** The exchange of the event's message, as it was before. */
export function eventExchange(before: World, { event }: World): Exchange | null {
  if (event.kind === 'message') return event.exchange;
  if (event.kind !== 'command' || !('exchange' in event.command)) return null;
  const { exchange } = event.command;
  return before.exchanges.find(({ id }) => id === exchange) ?? null;
}

/** The message that a node reads in an event; null if there is none. */
export function receivedMessage(before: World, after: World): ReceivedMessage | null {
  const { event, time } = after;
  if (event.kind === 'command' && event.command.do !== 'deliver') return null;
  const exchange = eventExchange(before, after);
  if (exchange === null || exchange.held) return null;
  const isByHand = event.kind === 'command';
  const { phase, reply, from, to, arrivesAt, lost } = exchange;
  const receiver = before.servers.find(({ id }) => id === (phase === 'reply' ? from : to));
  if (receiver?.status !== 'up' || (lost !== null && !isByHand)) return null;
  if (phase === 'request') {
    return isByHand || arrivesAt <= time ? { ...exchange, leg: 'request' } : null;
  }
  if (phase !== 'reply' || reply === null || reply.body === null || exchange.path === '/request') {
    return null;
  }
  const hasArrived = isByHand || reply.arrivesAt <= time;
  return hasArrived ? ({ ...exchange, leg: 'reply', reply: reply.body } as ReceivedMessage) : null;
}
