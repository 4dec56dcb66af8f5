import type { NodeId } from '../../raft/node.js';
import type { PersistentList } from '../../util/persistent-list.js';
import {
  countBallotsByCandidate,
  findTermVotes,
  type TermVotes,
  type VoteHistory,
} from '../vote-history.js';
import type { ElectionOutcome, LostElection, RunOutcome, SplitElection } from './outcome-types.js';

/** The outcomes of a run, oldest first. */
export interface OutcomeLists {
  readonly outcomes: PersistentList<RunOutcome>;
  /** The failures of elections that repeat earlier ones, or whose candidates crashed. They are no news, but still explain their terms. */
  readonly folded: PersistentList<RunOutcome>;
}

interface RunRecords {
  readonly record: OutcomeLists;
  readonly votes: VoteHistory;
}

export const candidatesOf = (failure: SplitElection | LostElection): readonly NodeId[] =>
  failure.kind === 'split-election' ? failure.candidates : [failure.candidate];

/** Lists the outcomes of a term's elections, oldest first. Pre-votes are left out. */
export function outcomesOfTerm(
  { record, votes }: RunRecords,
  term: number,
): readonly ElectionOutcome[] {
  // The outcomes of an earlier cluster are older than the term's first ballot.
  const since = Math.min(...(findTermVotes(votes, term)?.ballots ?? []).map(({ at }) => at));
  const found: ElectionOutcome[] = [];
  for (const list of [record.outcomes, record.folded])
    for (let i = list.length; i > 0 && list.at(i).at >= since; i--) {
      const one = list.at(i);
      if (isOfElection(one) && one.term === term) found.unshift(one);
    }
  return found.toSorted((a, b) => a.event - b.event);
}

const isOfElection = (one: RunOutcome): one is ElectionOutcome =>
  one.kind === 'won-election' ||
  one.kind === 'split-election' ||
  (one.kind === 'lost-election' && !one.isPreVote);

/** Returns a term's split vote, or null if it has none. */
export function findSplitOfTerm(run: RunRecords, term: number): SplitElection | null {
  const votes = findTermVotes(run.votes, term);
  return votes?.leader === null ? findSplitAmong(outcomesOfTerm(run, term), votes) : null;
}

/**
 * Returns the split vote among a term's outcomes, with any votes that were cast later. Returns null once a server has
 * voted whose absence caused the split.
 */
export function findSplitAmong(
  outcomes: readonly RunOutcome[],
  { ballots }: TermVotes,
): SplitElection | null {
  const split = outcomes.findLast((one) => one.kind === 'split-election');
  const given = ballots.filter(({ state }) => state !== 'refused');
  if (split === undefined || given.some(({ voter }) => split.absent.includes(voter))) return null;
  const counts = countBallotsByCandidate(given);
  return { ...split, counts: split.candidates.map((id) => counts.get(id) ?? 0) };
}
