import type { Fact } from '../../core/simulation/facts.js';
import type { SpanChange } from '../../teaching/spans/span-changes.js';
import { phrase } from '../phrases.js';
import { serverStateChangePhrases } from './event-changes.js';

/** The servers whose replies a leader or a candidate has handled. */
function repliersIn(facts: readonly Fact[]) {
  const ids = facts.flatMap((fact) => {
    if ('voter' in fact) return fact.voter;
    return 'follower' in fact ? fact.follower : [];
  });
  const repliers = [...new Set(ids)].toSorted();
  return { repliers, count: repliers.length };
}

/**
 * Returns the clauses that follow the names of a change's servers, as in "S2 and S3 vote for S1". Returns none if the
 * change needs a sentence of its own.
 */
export function clausesOf(
  change: Pick<SpanChange, 'fact' | 'facts' | 'nodes' | 'refusesSecondVotes'>,
) {
  const { fact, facts, nodes, refusesSecondVotes } = change;
  const servers = nodes.length;
  if (refusesSecondVotes && fact.kind === 'vote-refused')
    return [phrase('clause-refuses-second-vote', { term: fact.term, servers })];
  switch (fact.kind) {
    case 'vote-granted':
      return [phrase('clause-votes-in-term', { ...fact, servers })];
    case 'vote-refused':
      return [phrase('clause-refuses-in-term', { ...fact, servers })];
    case 'pre-vote-granted':
      return [phrase('clause-would-vote', fact)];
    case 'pre-vote-refused':
      return [phrase('clause-would-not-vote', fact)];
    case 'leader-recognised':
      return [
        ...serverStateChangePhrases({ ...fact, servers }),
        phrase('clause-follows', { ...fact, servers }),
      ];
    case 'vote-counted':
      return fact.old === undefined
        ? [phrase('clause-counts-votes', { ...fact, ...repliersIn(facts) })]
        : [];
    case 'append-acknowledged':
      return [phrase('clause-records-copies', { ...fact, ...repliersIn(facts) })];
    case 'next-index-lowered':
      return [phrase('clause-goes-back', { ...fact, ...repliersIn(facts) })];
    default:
      return serverStateChangePhrases({ ...fact, servers });
  }
}
