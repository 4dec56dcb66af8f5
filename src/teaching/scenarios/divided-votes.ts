import { countBallotsByCandidate, type TermVotes } from '../../core/history/vote-history.js';
import type { NodeId } from '../../core/raft/node.js';
import { hasQuorum } from '../../core/raft/quorum.js';

/**
 * True if no candidate can win the term without the crashed nodes. A candidate with an entry in `voters` is checked
 * against those voters instead of the whole cluster. Released files and results depend on this rule, which ignores cut
 * links. The page's views read split votes from the run's outcomes instead.
 */
export function areVotesDivided(
  { ballots, leader, voters, down = [] }: TermVotes,
  nodes: number,
  needed: number,
): boolean {
  const granted = ballots.filter(({ state }) => state !== 'refused');
  const counts = countBallotsByCandidate(granted);
  // Count crashed nodes as unavailable only if there are several candidates and a majority is running. Otherwise, their
  // absence would be mistaken for a split vote.
  const missing = counts.size > 1 && nodes - down.length >= needed ? down : [];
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
