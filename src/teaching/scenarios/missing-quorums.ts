import { isJoint } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { holdersOf, tallyIn, type Tally } from '../../core/raft/quorum.js';
import type { World } from '../../core/simulation/world.js';

/** One of the two majorities of a joint configuration (§6) that a node lacks. */
export interface Shortfall extends Tally {
  readonly node: NodeId;
  /** A candidate needs votes, and a leader needs copies of the configuration's entry. */
  readonly of: 'votes' | 'copies';
  readonly set: 'old' | 'new';
  readonly voters: readonly NodeId[];
  readonly supporters: readonly NodeId[];
}

/** The majorities that candidates and leaders in a joint configuration lack at this moment. */
export function shortfallsIn({ servers }: World): readonly Shortfall[] {
  return servers.flatMap(({ node }) => {
    const configuration = configurationOf(node);
    const supporters = supportersOf(node);
    if (supporters === undefined || !isJoint(configuration)) return [];
    const of = node.leadership === null ? 'votes' : 'copies';
    return configuration.voters
      .map((voters, i): Shortfall => ({
        node: node.id,
        of,
        set: i === 0 ? 'old' : 'new',
        voters,
        supporters,
        ...tallyIn(voters, supporters),
      }))
      .filter(({ count, needed }) => count < needed);
  });
}

function supportersOf(node: RaftNode): readonly NodeId[] | undefined {
  const { leadership, candidacy, log } = node;
  return leadership === null ? candidacy?.granted : holdersOf(node, log.configured?.index ?? 0);
}
