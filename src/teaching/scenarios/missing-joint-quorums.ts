import { isJointConfiguration } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { nodesWithEntry, tallyVoterSet, type QuorumTally } from '../../core/raft/quorum.js';
import type { World } from '../../core/simulation/world.js';

/** One of the two majorities of a joint configuration (§6) that a node lacks. */
export interface MissingJointQuorum extends QuorumTally {
  readonly node: NodeId;
  /** A candidate needs votes, and a leader needs copies of the configuration's entry. */
  readonly of: 'votes' | 'copies';
  readonly set: 'old' | 'new';
  readonly voters: readonly NodeId[];
  readonly supporters: readonly NodeId[];
}

/** The majorities that candidates and leaders in a joint configuration lack at this moment. */
export function findMissingJointQuorums({ servers }: World): readonly MissingJointQuorum[] {
  return servers.flatMap(({ node }) => {
    const configuration = configurationOf(node);
    const supporters = supportersOf(node);
    if (supporters === undefined || !isJointConfiguration(configuration)) return [];
    const of = node.leadership === null ? 'votes' : 'copies';
    return configuration.voters
      .map((voters, i): MissingJointQuorum => ({
        node: node.id,
        of,
        set: i === 0 ? 'old' : 'new',
        voters,
        supporters,
        ...tallyVoterSet(voters, supporters),
      }))
      .filter(({ count, needed }) => count < needed);
  });
}

function supportersOf(node: RaftNode): readonly NodeId[] | undefined {
  const { leadership, candidacy, log } = node;
  return leadership === null
    ? candidacy?.granted
    : nodesWithEntry(node, log.configured?.index ?? 0);
}
