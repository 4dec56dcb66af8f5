import type { NodeId } from '../../../core/raft/node.js';
import type { World } from '../../../core/simulation/world.js';

export interface LeaderUnreachableFromPage {
  readonly leader: NodeId;
  readonly term: number;
  readonly followers: readonly NodeId[];
}

/** A real server that the page cannot reach, and that running servers follow in the highest term. */
export function findLeaderUnreachableFromPage({
  servers,
}: World): LeaderUnreachableFromPage | null {
  const term = Math.max(...servers.map(({ node }) => node.currentTerm));
  for (const { id: leader } of servers.filter(({ status }) => status === 'unreachable')) {
    const followers = servers
      .filter(({ status }) => status === 'up')
      .filter(({ node }) => node.currentTerm === term && node.leaderId === leader)
      .map(({ id }) => id);
    if (followers.length > 0) return { leader, term, followers };
  }
  return null;
}
