/*
 * Finds out what became of the heartbeat for which a server waited in vain. Only the world of the timeout still has that
 * message, so the answer is recorded with the timeout's fact.
 */
import type { NodeId } from '../raft/node.js';
import type { Fact } from '../simulation/facts.js';
import { DEFAULT_SETTINGS } from '../simulation/settings.js';
import { findLeader, latencyOf, linkName, type World } from '../simulation/world.js';

export type MissedHeartbeatCause =
  | 'cut-link'
  | 'fast-clock'
  | 'lost-heartbeat'
  | 'slow-heartbeat'
  | 'slow-clock'
  | 'rare-heartbeats';

/** `node` has timed out after `waited` ms, although `leader` was running. */
export interface MissedHeartbeat {
  readonly node: NodeId;
  readonly leader: NodeId;
  /** It is null if no fault explains the timeout, for example because the server has only just restarted. */
  readonly cause: MissedHeartbeatCause | null;
  readonly waited: number;
  /** The ms that a slow heartbeat takes, or else the ms between two heartbeats. */
  readonly ms: number;
}

/** Returns null unless the fact says that an election timer has run out by itself, under a running leader. */
export function findMissedHeartbeat(
  world: World,
  fact: Fact,
  isObserved: boolean,
): MissedHeartbeat | null {
  const isTimeout =
    fact.kind === 'pre-vote-started' ||
    (fact.kind === 'election-started' && fact.rule !== 'pre-vote' && fact.rule !== 'transfer');
  if (!isTimeout || world.event.kind === 'command') return null;
  const leader = findLeader(world);
  if (leader?.status !== 'up' || leader.id === fact.node) return null;
  const missed = {
    node: fact.node,
    leader: leader.id,
    waited: Math.round(fact.waited),
    ms: world.settings.heartbeatInterval,
  };
  // The page sees too little of real servers' messages and timers.
  if (isObserved)
    return {
      ...missed,
      cause: world.cuts.includes(linkName(leader.id, fact.node)) ? 'cut-link' : null,
    };
  return { ...missed, ...findCause(world, missed) };
}

function findCause(
  world: World,
  { node, leader, waited }: Omit<MissedHeartbeat, 'cause'>,
): { readonly cause: MissedHeartbeatCause | null; readonly ms?: number } {
  const { time, settings, oddities } = world;
  const heartbeats = world.exchanges.filter(
    ({ from, to, path, reply }) =>
      from === leader && to === node && path === '/append_entries' && reply === null,
  );
  // A lost message matters only if it would have arrived while the timer was running.
  const lost = heartbeats.filter(
    ({ phase, arrivesAt }) => phase === 'silent' && arrivesAt > time - waited,
  );
  const slow = heartbeats.find(
    (one) =>
      one.phase === 'request' && !one.held && one.sentAt + DEFAULT_SETTINGS.latency[1] < time,
  );
  const isEarly = waited < settings.electionTimeout[0];
  if (lost.some((one) => one.lost === 'cut')) return { cause: 'cut-link' };
  if (isEarly && (oddities.clocks[node] ?? 1) > 1) return { cause: 'fast-clock' };
  if (lost.length > 0) return { cause: 'lost-heartbeat' };
  if (slow !== undefined) return { cause: 'slow-heartbeat', ms: slow.arrivesAt - slow.sentAt };
  if ((oddities.clocks[leader] ?? 1) < 1) return { cause: 'slow-clock' };
  const longestGap = settings.heartbeatInterval + latencyOf(world, leader, node)[1];
  return { cause: !isEarly && longestGap > waited ? 'rare-heartbeats' : null };
}
