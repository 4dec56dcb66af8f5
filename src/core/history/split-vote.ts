import type { NodeId } from '../raft/node.js';
import { hasQuorum } from '../raft/quorum.js';
import type { Ballot, TermVotes } from './vote-history.js';

/**
 * True if no candidate can win the term without the absent nodes. `nodes` is the cluster size and `needed` is its
 * majority. A candidate with an entry in `voters` is checked against those voters instead.
 */
export function isSplitVote(
  { ballots, leader, voters, absent = [] }: TermVotes,
  nodes: number,
  needed: number,
): boolean {
  const granted = ballots.filter(({ state }) => state !== 'refused');
  const counts = countBallotsByCandidate(granted);
  // Count absent nodes as unavailable only if there are several candidates and a majority is running. Otherwise, their
  // absence would be mistaken for a split vote.
  const missing = counts.size > 1 && nodes - absent.length >= needed ? absent : [];
  const unavailable = new Set([...granted.map(({ voter }) => voter), ...missing]);
  const canWin = ([candidate, count]: readonly [NodeId, number]) => {
    const sets = voters?.[candidate];
    if (sets === undefined) return count + nodes - unavailable.size >= needed;
    const isAvailable = (id: NodeId) =>
      !unavailable.has(id) ||
      granted.some((ballot) => ballot.voter === id && ballot.candidate === candidate);
    return hasQuorum(sets, [...new Set(sets.flat())].filter(isAvailable));
  };
  return leader === null && granted.length > 0 && ![...counts].some(canWin);
}

/** The number of these votes for each candidate. */
export function countBallotsByCandidate(ballots: readonly Ballot[]): ReadonlyMap<NodeId, number> {
  const counts = new Map<NodeId, number>();
  for (const { candidate } of ballots) counts.set(candidate, (counts.get(candidate) ?? 0) + 1);
  return counts;
}
