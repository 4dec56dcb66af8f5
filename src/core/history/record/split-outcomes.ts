import type { NodeId } from '../../raft/node.js';
import { hasQuorum, voterSetsOf } from '../../raft/quorum.js';
import type { RaftServer } from '../../server/raft-server.js';
import { rulesOf } from '../../simulation/world.js';
import { canReplyTo } from '../majority-outlook.js';
import { findTermVotes } from '../vote-history.js';
import type { EventContext } from './event-context.js';
import type { SplitElection } from './outcome-types.js';

/** The votes of a term that none of its candidates can win. */
export interface DividedVotes extends Pick<SplitElection, 'candidates' | 'counts' | 'absent'> {
  /** False while a server that can reply has not decided yet, so that the counts may still change. */
  readonly isComplete: boolean;
}

/**
 * Returns a term's votes if no candidate can get a majority, even with every vote that is still free and within its
 * reach. Returns null otherwise.
 */
export function findDividedVotes(
  term: number,
  { world, votes }: Pick<EventContext, 'world' | 'votes'>,
): DividedVotes | null {
  const termVotes = findTermVotes(votes, term);
  if (termVotes?.leader !== null) return null;
  const { ballots } = termVotes;
  const given = ballots.filter(({ state }) => state !== 'refused');
  const votersFor = (id: NodeId): readonly NodeId[] =>
    given.filter(({ candidate }) => candidate === id).map(({ voter }) => voter);
  const candidates = world.servers.filter(({ id }) => votersFor(id).length > 0);
  const free = world.servers.filter(({ id }) => !given.some(({ voter }) => voter === id));
  const freeFor = ({ id }: RaftServer) => free.filter((one) => canReplyTo(world, one, id));
  const winsWith = ({ id, node }: RaftServer, others: readonly RaftServer[]): boolean =>
    hasQuorum(voterSetsOf(node), [...votersFor(id), ...idsOf(others)], rulesOf(world));
  if (candidates.some((one) => winsWith(one, freeFor(one)))) return null;
  const hopeful = candidates.filter((one) => winsWith(one, free));
  const isAwaitedBy = ({ id, node }: RaftServer, other: RaftServer): boolean =>
    voterSetsOf(node).flat().includes(other.id) &&
    !ballots.some(({ voter, candidate }) => voter === other.id && candidate === id);
  return {
    candidates: idsOf(candidates),
    counts: candidates.map(({ id }) => votersFor(id).length),
    absent: idsOf(free.filter((other) => hopeful.some(({ id }) => !canReplyTo(world, other, id)))),
    isComplete: !candidates.some((one) => freeFor(one).some((other) => isAwaitedBy(one, other))),
  };
}

const idsOf = (servers: readonly RaftServer[]): readonly NodeId[] => servers.map(({ id }) => id);
