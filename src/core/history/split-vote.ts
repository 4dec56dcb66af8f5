import type { NodeId } from '../raft/node.js';
import { hasQuorum } from '../raft/quorum.js';
import type { Ballot, TermVotes } from './vote-history.js';

/**
 * True if a candidate could reach a majority, but the votes are divided so that nobody can win the term. `nodes` is the
 * cluster size and `needed` is its majority.
 */
export function isSplitVote(votes: TermVotes, nodes: number, needed: number): boolean {
  return couldReachMajority(votes) && areVotesDivided(votes, nodes, needed);
}

/**
 * Says why a term has no leader. It is `unreachable` if crashes, frozen servers or cut links kept every candidate from
 * reaching a majority. Returns null if neither that nor a split vote is the cause.
 */
export function findUnwonTermCause(
  votes: TermVotes,
  nodes: number,
  needed: number,
): 'split' | 'unreachable' | null {
  if (isSplitVote(votes, nodes, needed)) return 'split';
  const hasTooFew = Object.values(votes.reach ?? {}).includes('too-few');
  return hasTooFew && !couldReachMajority(votes) ? 'unreachable' : null;
}

const couldReachMajority = ({ reach = {} }: TermVotes): boolean =>
  Object.values(reach).some((one) => one === 'answered' || one === 'connected');

/**
 * True if no candidate can win the term without the absent nodes. A candidate with an entry in `voters` is checked
 * against those voters instead of the whole cluster.
 */
export function areVotesDivided(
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
