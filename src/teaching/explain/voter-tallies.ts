import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import {
  nodesWithEntry,
  tallyVoterSet,
  voterSetsOf,
  type QuorumTally,
} from '../../core/raft/quorum.js';
import { mayBeUp } from '../../core/server/raft-server.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** A tally in one set of voters, with the voters that it does not include. */
export interface VoterSetTally extends QuorumTally {
  readonly lacking: readonly NodeId[];
}

/** One tally for each set of voters in the node's configuration, the old set first. */
export function tallyPerVoterSet(node: RaftNode, ids: readonly NodeId[]): readonly VoterSetTally[] {
  return voterSetsOf(node).map((voterSet) => ({
    ...tallyVoterSet(voterSet, ids),
    lacking: voterSet.filter((id) => !ids.includes(id)),
  }));
}

export const isShortOfMajority = ({ count, needed }: QuorumTally): boolean => count < needed;

/** The voters that are down and not yet counted, if a majority is impossible without them. */
export function downVotersNeededForQuorum(
  world: World,
  counts: readonly VoterSetTally[],
): readonly NodeId[] {
  const down = counts.flatMap(({ lacking, size, needed }) => {
    const stopped = lacking.filter((id) => !mayBeUp(findServer(world, id)));
    return size - stopped.length < needed ? stopped : [];
  });
  return [...new Set(down)];
}

/** A leader's count of the copies of an entry. */
export interface PendingEntryTally {
  readonly leader: NodeId;
  readonly index: number;
  readonly counts: readonly VoterSetTally[];
  readonly down: readonly NodeId[];
  /** Servers that have the entry but are not voters: learners, or a leader that removes itself. */
  readonly uncounted: readonly NodeId[];
}

export function tallyPendingEntry(
  world: World,
  leader: RaftNode,
  index: number,
): PendingEntryTally {
  const holders = nodesWithEntry(leader, index);
  const counts = tallyPerVoterSet(leader, holders);
  const voters = configurationOf(leader).voters.flat();
  const uncounted = holders.filter((id) => !voters.includes(id));
  return {
    leader: leader.id,
    index,
    counts,
    down: downVotersNeededForQuorum(world, counts),
    uncounted,
  };
}
