import type { NodeId, RaftNode } from '../raft/node.js';
import { followersOf, hasQuorum, voterSetsOf } from '../raft/quorum.js';
import type { RaftServer } from '../server/raft-server.js';
import { findServer, linkName, rulesOf, type World } from './world.js';

/** The nodes that a leader can reach, including itself. A paused leader reaches nobody. */
export function nodesReachableFrom({ servers, cuts }: World, leader: NodeId): readonly NodeId[] {
  if (servers.some(({ id, status }) => id === leader && status === 'paused')) return [];
  return servers
    .filter(({ id, status }) => status === 'up' && !cuts.includes(linkName(leader, id)))
    .map(({ id }) => id);
}

/** True if the heartbeats of a leader arrive at a server, and reset its election timer. */
export const isReachedByLeader = (world: World, { id, node }: RaftServer): boolean =>
  world.servers.some(
    (leader) =>
      leader.node.leadership !== null &&
      leader.node.currentTerm >= node.currentTerm &&
      nodesReachableFrom(world, leader.id).includes(id),
  );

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

/** Returns the leader that can exchange messages with a majority that has not moved on to a later term. */
export function findWorkingLeader(world: World): RaftServer | undefined {
  const isWorking = (leader: RaftNode): boolean => {
    const connected = nodesConnectedTo(world, leader.id);
    const followers = world.servers
      .filter(({ id, node }) => connected.includes(id) && node.currentTerm <= leader.currentTerm)
      .map(({ id }) => id);
    return hasQuorum(voterSetsOf(leader), followers, rulesOf(world));
  };
  return world.servers.find(({ node }) => node.leadership !== null && isWorking(node));
}

export function connectedFollowers(world: World, leader: RaftNode): readonly RaftNode[] {
  const ids = nodesConnectedTo(world, leader.id).filter((id) => followersOf(leader).includes(id));
  return world.servers.filter(({ id }) => ids.includes(id)).map(({ node }) => node);
}

/**
 * Returns true if a leader can stay leader. It must reach a majority and must not be transferring leadership. No
 * connected follower may have a higher term.
 */
export const canKeepLeading = (world: World, leader: RaftNode): boolean =>
  isConnectedToMajority(world, leader.id) &&
  leader.leadership?.beyond?.transfer == null &&
  connectedFollowers(world, leader).every(({ currentTerm }) => currentTerm <= leader.currentTerm);
