import type { NodeId } from '../../core/raft/node.js';
import { linkName, type World } from '../../core/simulation/world.js';

/** The nodes that a leader can reach, including itself. A paused leader reaches nobody. */
export function nodesReachableFrom({ servers, cuts }: World, leader: NodeId): readonly NodeId[] {
  if (servers.some(({ id, status }) => id === leader && status === 'paused')) return [];
  return servers
    .filter(({ id, status }) => status === 'up' && !cuts.includes(linkName(leader, id)))
    .map(({ id }) => id);
}
