/* A leader cannot send the entries that its snapshot has replaced. This changes its requests, and what a rejection leads to. */
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** True if a follower's log fails the check at an entry that only the leader's snapshot has. */
export function isRejectedInSnapshot(fact: Fact, world: World): boolean {
  if (fact.kind !== 'append-refused' || fact.reason === 'stale-term') return false;
  const leader = findServer(world, fact.leader)?.node;
  return fact.prevLogIndex > 0 && fact.prevLogIndex <= (leader?.log.start ?? 0);
}

/**
 * Returns the receiver's nextIndex if it lies in the sender's snapshot, and the request is a heartbeat that checks the
 * snapshot's last entry instead of the entry before nextIndex. Otherwise returns null.
 */
export function findNextIndexInSnapshot(
  { from, to, request }: Exchange,
  world: World,
): number | null {
  const leader = findServer(world, from)?.node;
  const nextIndex = leader?.leadership?.nextIndex[to];
  if (nextIndex === undefined || !('entries' in request) || request.entries.length > 0) return null;
  return request.prevLogIndex === leader?.log.start && nextIndex <= request.prevLogIndex
    ? nextIndex
    : null;
}
