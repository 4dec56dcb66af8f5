import type { NodeId } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { findLeader } from '../../core/simulation/world.js';
import { hasWholeLog } from './leader-log.js';
import { followsCorrectRules, type WorldWithCommitHistory } from './entry-status.js';
import { canKeepLeading, nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';

/**
 * Entries from earlier terms that followers have beyond the end of their leader's log. A follower deletes entries only
 * when one conflicts with an entry that it receives (§5.3), so these stay until the leader appends an entry.
 */
export interface LeftoverEntries {
  readonly leader: NodeId;
  readonly holders: readonly NodeId[];
  /** The most that any of the holders has. */
  readonly count: number;
}

/** Returns the leftover entries that the leader's next write will remove, or null if there are none. */
export function findLeftoverEntries(state: WorldWithCommitHistory): LeftoverEntries | null {
  const { world } = state;
  const leader = findLeader(world)?.node;
  if (leader === undefined) return null;
  const next = leader.log.length + 1;
  const longer = world.servers
    .map(({ node }) => node)
    .filter(({ log }) => log.has(next) && log.at(next).term < leader.currentTerm)
    .filter(({ id, log }) => hasWholeLog(log, leader) && followersOf(leader).includes(id))
    .filter(({ id }) => nodesConnectedTo(world, leader.id).includes(id));
  if (longer.length === 0 || !followsCorrectRules(state) || !canKeepLeading(world, leader))
    return null;
  return {
    leader: leader.id,
    holders: longer.map(({ id }) => id),
    count: Math.max(...longer.map(({ log }) => log.length)) - leader.log.length,
  };
}
