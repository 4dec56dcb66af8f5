import {
  isVoter,
  newestVoterSet,
  EMPTY_CONFIGURATION,
  type Configuration,
  type NodeId,
} from '../../../core/raft/configuration.js';
import { configurationOf, lastLogTerm, type RaftNode } from '../../../core/raft/node.js';
import { wasNeverReached } from '../../../core/server/raft-server.js';
import { findLeader, type World } from '../../../core/simulation/world.js';
import type { NodeIds } from './node-sets.js';

export const latestVoters = (node: RaftNode): NodeIds => newestVoterSet(configurationOf(node));

/**
 * Returns the node whose configuration the diagrams show: the leader, or else the member with the most up-to-date log.
 */
export function findReferenceNode(world: World): RaftNode | undefined {
  const members = world.servers.filter(
    (server) => !wasNeverReached(server) && latestVoters(server.node).length > 0,
  );
  const [newest] = members.toSorted(
    ({ node: { log: a } }, { node: { log: b } }) =>
      lastLogTerm(b) - lastLogTerm(a) || b.length - a.length,
  );
  return (findLeader(world) ?? newest)?.node;
}

export function displayedConfiguration(world: World): Configuration {
  const reference = findReferenceNode(world);
  return reference === undefined ? EMPTY_CONFIGURATION : configurationOf(reference);
}

export function membershipRoleOf(
  members: Configuration,
  id: NodeId,
): 'voter' | 'learner' | 'outsider' {
  if (isVoter(members, id)) return 'voter';
  return members.learners.includes(id) ? 'learner' : 'outsider';
}
