/*
 * A leader ignores the rejection of a request that it sent before its current attempt to replicate began. It compares
 * times, but by hand many events share one millisecond, so the simulation also records their order.
 */
import type { NodeId, RaftNode } from '../raft/node.js';
import { sentAtByCallerClock, type Exchange } from './exchange.js';

/**
 * Marks a leader's open requests of this millisecond, if its step from `before` to `after` has begun a new attempt for
 * their receiver. The requests that the step itself sends must not be in `exchanges` yet.
 */
export function markEarlierRequests(
  exchanges: readonly Exchange[],
  before: RaftNode,
  after: RaftNode,
  now: number,
): readonly Exchange[] {
  const [old, sent] = [before.leadership?.sent, after.leadership?.sent];
  if (old === undefined || sent === undefined || old === sent) return exchanges;
  const beginsAttempt = (to: NodeId): boolean => sent[to] !== old[to] && sent[to]?.since === now;
  return exchanges.map((exchange) =>
    exchange.path === '/append_entries' &&
    exchange.from === after.id &&
    sentAtByCallerClock(exchange) === now &&
    beginsAttempt(exchange.to)
      ? { ...exchange, precedesAttempt: true }
      : exchange,
  );
}
