/* The sentences about an election's outcome in Story and Votes. */
import type {
  LostElection,
  SplitElection,
  WonElection,
} from '../../core/history/record/outcome-types.js';
import { phrase } from '../phrases.js';

/** Says why an election was lost. */
export function lossReasonPhrases(loss: LostElection) {
  const { candidate, term, reason, refusals, absent } = loss;
  const values = { candidate, term, voters: refusals.map(({ voter }) => voter).toSorted() };
  return [
    phrase(`lost-${reason}`, values),
    ...(refusals.length > 0 && absent.length > 0 ? [phrase('lost-without', loss)] : []),
  ];
}

/** Says why an election stays undecided. */
export const frozenCandidatePhrases = (candidates: readonly string[]) =>
  candidates.map((candidate) => phrase('candidate-is-frozen', { candidate }));

const VOTE_COUNTS = ['single-vote', 'two-votes'] as const;

const votesPhrase = (count: number) => phrase(VOTE_COUNTS[count - 1] ?? 'more-votes', { count });

/** Gives the number of votes of each candidate. */
export function splitCountPhrase({ candidates, counts, term }: SplitElection) {
  const [count = 0] = counts;
  if (counts.every((one) => one === count))
    return phrase('votes-each', { candidates, term, count, votes: votesPhrase(count) });
  const shares = counts.map((own, i) =>
    phrase('vote-share', {
      candidate: candidates[i] ?? '',
      term,
      count: own,
      votes: votesPhrase(own),
    }),
  );
  return phrase('vote-shares', { shares });
}

/** Says what has changed, if an earlier outcome said that the winner could not win. */
export const lateWinPhrases = (win: WonElection | null) =>
  win === null || win.regained.length === 0
    ? []
    : [phrase('regained-contact', { ...win, count: win.regained.length })];
