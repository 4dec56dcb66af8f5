import type { NodeId } from '../../core/raft/node.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import { holdersOf } from '../explain/entry-status.js';

/** The two groups of servers whose overlap makes a leader have a committed entry. */
export interface MajorityOverlap {
  readonly leader: NodeId;
  /** The command of the last entry that the leader knows to be committed. */
  readonly command: string;
  /** The servers that have this entry, including those that are down. */
  readonly stored: readonly NodeId[];
  readonly voted: readonly NodeId[];
}

/** Returns null without a leader, or if its log has no entry that it knows to be committed. */
export function findMajorityOverlap(world: World): MajorityOverlap | null {
  const leader = findLeader(world);
  if (!leader?.node.log.has(leader.node.commitIndex)) return null;
  const { log, commitIndex, currentTerm } = leader.node;
  const entry = log.at(commitIndex);
  return {
    leader: leader.id,
    command: entry.command,
    stored: holdersOf(world, commitIndex, entry),
    voted: world.servers
      .filter(({ node }) => node.currentTerm === currentTerm && node.votedFor === leader.id)
      .map(({ id }) => id),
  };
}
