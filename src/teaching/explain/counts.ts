import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { holdersOf, tallyIn, votersOf, type Tally } from '../../core/raft/quorum.js';
import { serverOf, type World } from '../../core/simulation/world.js';

/** A tally in one set of voters, with the voters that it does not include. */
export interface Count extends Tally {
  readonly lacking: readonly NodeId[];
}

/** One tally for each set of voters in the node's configuration, the old set first. */
export function countsOf(node: RaftNode, ids: readonly NodeId[]): readonly Count[] {
  return votersOf(node).map((set) => ({
    ...tallyIn(set, ids),
    lacking: set.filter((id) => !ids.includes(id)),
  }));
}

export const isShort = ({ count, needed }: Tally): boolean => count < needed;

/** The voters that are down and not yet counted, if a majority is impossible without them. */
export function downIn(world: World, counts: readonly Count[]): readonly NodeId[] {
  const down = counts.flatMap(({ lacking, size, needed }) => {
    const stopped = lacking.filter((id) => serverOf(world, id)?.status !== 'up');
    return size - stopped.length < needed ? stopped : [];
  });
  return [...new Set(down)];
}

/** A leader's count of the copies of an entry. */
export interface Awaited {
  readonly leader: NodeId;
  readonly index: number;
  readonly counts: readonly Count[];
  readonly down: readonly NodeId[];
  /** Servers that have the entry but are not voters: learners, or a leader that removes itself. */
  readonly uncounted: readonly NodeId[];
}

export function awaitedBy(world: World, leader: RaftNode, index: number): Awaited {
  const holders = holdersOf(leader, index);
  const counts = countsOf(leader, holders);
  const voters = configurationOf(leader).voters.flat();
  const uncounted = holders.filter((id) => !voters.includes(id));
  return { leader: leader.id, index, counts, down: downIn(world, counts), uncounted };
}
