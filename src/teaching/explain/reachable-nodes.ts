import type { NodeId } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { findServer, linkName, rulesOf, type World } from '../../core/simulation/world.js';

/** The nodes that a leader can reach, including itself. A paused leader reaches nobody. */
export function nodesReachableFrom({ servers, cuts }: World, leader: NodeId): readonly NodeId[] {
  if (servers.some(({ id, status }) => id === leader && status === 'paused')) return [];
  return servers
    .filter(({ id, status }) => status === 'up' && !cuts.includes(linkName(leader, id)))
    .map(({ id }) => id);
}

/** The nodes that can exchange messages with a node in both directions, including itself. None if it is not up. */
export function nodesConnectedTo(world: World, id: NodeId): readonly NodeId[] {
  if (findServer(world, id)?.status !== 'up') return [];
  return nodesReachableFrom(world, id).filter((other) => !world.cuts.includes(linkName(other, id)));
}

export function isConnectedToMajority(world: World, id: NodeId): boolean {
  const node = findServer(world, id)?.node;
  return (
    node !== undefined && hasQuorum(voterSetsOf(node), nodesConnectedTo(world, id), rulesOf(world))
  );
}
