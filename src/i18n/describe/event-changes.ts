import type { Fact } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { entryRangePhrase } from './phrase-parts.js';

/**
 * Returns the clauses for what a fact changes or decides about a server's term, role, vote or log. The headline joins
 * the clauses of one event: "S3 sees term 2, steps down, and votes for S1." `servers` is the number of
 * servers that the clauses are about.
 */
export function serverStateChangePhrases(change: Fact & { readonly servers?: number }) {
  const fact = { servers: 1, ...change };
  switch (fact.kind) {
    case 'term-adopted': {
      const seesTerm = phrase('clause-sees-term', fact);
      if (fact.role === 'follower') return [seesTerm];
      return [
        seesTerm,
        phrase(fact.role === 'leader' ? 'clause-steps-down' : 'clause-concedes', fact),
      ];
    }
    case 'leader-recognised':
      return fact.rule === 'candidates-3' ? [phrase('clause-concedes', fact)] : [];
    case 'stepped-down':
      return [phrase('clause-steps-down', fact)];
    case 'election-started':
      return [phrase('clause-starts-election', fact)];
    case 'became-leader':
      return [phrase('clause-becomes-leader', fact)];
    case 'vote-granted':
      return [phrase('clause-votes', fact)];
    case 'vote-refused':
      return [phrase('clause-refuses-vote', fact)];
    case 'append-refused':
      return [phrase('clause-rejects', fact)];
    case 'entry-stored':
      return [phrase(fact.rule === 'no-op' ? 'clause-appends-no-op' : 'clause-appends', fact)];
    case 'entries-deleted':
      return [phrase('clause-deletes', withRange(fact, fact.from, fact.to))];
    case 'append-accepted':
      return fact.stored === 0
        ? []
        : [phrase('clause-stores', withRange(fact, fact.from, fact.from + fact.stored - 1))];
    case 'committed':
      return [phrase('clause-commits', withRange(fact, fact.from + 1, fact.to))];
    case 'commit-learned': {
      const key = fact.despite === undefined ? 'clause-learns-commit' : 'clause-commits';
      return fact.from < fact.to ? [phrase(key, withRange(fact, fact.from + 1, fact.to))] : [];
    }
    case 'snapshot-taken':
      return [phrase('clause-takes-snapshot', fact)];
    case 'snapshot-installed':
      return [phrase('clause-installs-snapshot', fact)];
    default:
      return [];
  }
}

const withRange = <F extends Fact>(fact: F, first: number, last: number) => ({
  ...fact,
  range: entryRangePhrase(first, last),
  count: last - first + 1,
});
