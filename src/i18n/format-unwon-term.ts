import { isSplitVote, lacksReachableMajority } from '../core/history/split-vote.js';
import type { TermVotes } from '../core/history/vote-history.js';
import type { VotesAndLogAnnotationsWords } from './en/votes-and-log-annotations.js';

/** Formats the label that the Votes tab gives a term without a leader. `isOpen` means that no later term has begun. */
export function formatUnwonTerm(
  votes: TermVotes,
  {
    nodes,
    needed,
    isOpen,
  }: { readonly nodes: number; readonly needed: number; readonly isOpen: boolean },
  { votes: words }: VotesAndLogAnnotationsWords,
): string {
  if (lacksReachableMajority(votes)) return words.unreachable;
  if (isSplitVote(votes, nodes, needed)) return words.split;
  return isOpen ? words.open : words.over;
}
