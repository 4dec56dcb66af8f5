import type { PersistentList } from '../../util/persistent-list.js';
import { findTermVotes, type VoteHistory } from '../vote-history.js';
import type { ElectionOutcome, RunOutcome, SplitElection } from './outcome-types.js';

/** The outcomes of a run, oldest first. */
export interface OutcomeLists {
  readonly list: PersistentList<RunOutcome>;
  /** The failures of elections that only repeat earlier ones. They are no news, but still explain their terms. */
  readonly folded: PersistentList<RunOutcome>;
}

interface RunRecords {
  readonly outcomes: OutcomeLists;
  readonly votes: VoteHistory;
}

/** Lists the outcomes of a term's elections, oldest first. Pre-votes are left out. */
export function outcomesOfTerm(
  { outcomes, votes }: RunRecords,
  term: number,
): readonly ElectionOutcome[] {
  // The outcomes of an earlier cluster are older than the term's first ballot.
  const since = Math.min(...(findTermVotes(votes, term)?.ballots ?? []).map(({ at }) => at));
  const found: ElectionOutcome[] = [];
  for (const list of [outcomes.list, outcomes.folded])
    for (let i = list.length; i > 0 && list.at(i).at >= since; i--) {
      const one = list.at(i);
      if ('term' in one && one.term === term && !(one.kind === 'lost-election' && one.isPreVote))
        found.unshift(one);
    }
  return found.toSorted((a, b) => a.event - b.event);
}

/** Returns a term's split vote, or null if it had none or was won after all. */
export function findSplitOfTerm(run: RunRecords, term: number): SplitElection | null {
  if (findTermVotes(run.votes, term)?.leader !== null) return null;
  return outcomesOfTerm(run, term).find((one) => one.kind === 'split-election') ?? null;
}
