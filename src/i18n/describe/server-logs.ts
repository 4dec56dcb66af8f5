import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';

/** Says what a line of a real server's log file records, and what it leaves open. */
export function loggedPhrases(fact: FactOfKind<'logged'>) {
  const { node, peer, act, term, isPreVote } = fact;
  const vote = phrase(isPreVote ? 'logged-pre-vote' : 'logged-vote');
  const inTerm = term === undefined ? '' : phrase('logged-in-term', { term });
  return [phrase(`logged-${act}`, { node, peer, vote, inTerm }), ...reasonPhrases(fact)];
}

function reasonPhrases({ node, peer, act, term, reason, ends }: FactOfKind<'logged'>) {
  if (reason === 'log-behind' && ends) return [phrase('logged-ends', { node, peer, ...ends })];
  if (reason !== undefined) return [phrase(`logged-${reason}`, { node, peer })];
  switch (act) {
    case 'begins':
      return [phrase('logged-only')];
    case 'falls-silent':
      return [phrase('logged-no-crash')];
    case 'rejects':
      return [phrase('logged-no-reason')];
    case 'leader':
    case 'follower':
      return term === undefined ? [phrase('logged-no-term')] : [];
    default:
      return [];
  }
}
