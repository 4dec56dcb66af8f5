import { FAILED_ELECTIONS_SHOWN } from '../../../core/history/news.js';
import type { TermVotes, VoteHistory } from '../../../core/history/vote-history.js';
import type { NodeId } from '../../../core/raft/node.js';

/** Several terms without a winner, from the term `from` to the term `to`. */
export interface FailedElections {
  readonly from: number;
  readonly to: number;
  readonly terms: number;
  readonly candidates: readonly NodeId[];
}

type VoteRow = TermVotes | FailedElections;

/** Maximum number of rows in the table, counted from the newest. */
const MAX_ROWS = 30;

/**
 * Groups the terms into the rows of the vote table, oldest first. If `folds` is true, a series of terms without a
 * winner shares one row, except for its first terms. The newest term always has its own row, because it may be open.
 */
export function voteRowsOf(
  votes: VoteHistory,
  folds: boolean,
  hasUnseenWin: (term: number) => boolean,
): readonly VoteRow[] {
  const isRepetition = (position: number): boolean =>
    folds &&
    position > FAILED_ELECTIONS_SHOWN &&
    position < votes.length &&
    votes
      .slice(position - FAILED_ELECTIONS_SHOWN, position)
      .every((one) => failedLike(one, votes.at(position)) && !hasUnseenWin(one.term));
  const rows: VoteRow[] = [];
  for (let last = votes.length; last > 0 && rows.length < MAX_ROWS;) {
    let first = last;
    while (isRepetition(first) && isRepetition(first - 1)) first--;
    rows.unshift(first === last ? votes.at(last) : mergeTerms(votes, first, last));
    last = first - 1;
  }
  return rows;
}

/** A repaired network starts a new series, because its elections fail for other reasons. */
const failedLike = (one: TermVotes, other: TermVotes): boolean =>
  one.leader === null && hadMajorityInReach(one) === hadMajorityInReach(other);

const hadMajorityInReach = ({ reach = {} }: TermVotes): boolean =>
  Object.values(reach).some((one) => one !== 'too-few');

function mergeTerms(votes: VoteHistory, first: number, last: number): FailedElections {
  const ballots = votes.slice(first, last).flatMap((term) => term.ballots);
  const candidates = [...new Set(ballots.map(({ candidate }) => candidate))].toSorted();
  return {
    from: votes.at(first).term,
    to: votes.at(last).term,
    terms: last - first + 1,
    candidates,
  };
}
