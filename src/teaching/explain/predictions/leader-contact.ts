import type { RaftNode } from '../../../core/raft/node.js';
import { stepClockAndTimeoutsFor, type World } from '../../../core/simulation/world.js';

export interface LeaderContact {
  /** The time since the contact. It is 0 for a leader, and Infinity if the node remembers no contact. */
  readonly ms: number;
  /** The node's shortest election timeout. A contact is recent until this time has passed (D§4.2.3). */
  readonly limit: number;
}

/** Returns how long before `time` a node last heard from a leader. */
export function leaderContactOf(
  { id, leadership, leaderHeardAt }: RaftNode,
  { seed, settings, oddities }: World,
  time: number,
): LeaderContact {
  const [limit = 0] =
    stepClockAndTimeoutsFor(seed, settings, 0, time, oddities.clocks[id]).electionTimeouts ?? [];
  return { ms: leadership === null ? time - (leaderHeardAt ?? -Infinity) : 0, limit };
}
