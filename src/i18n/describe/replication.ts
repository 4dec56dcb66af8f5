import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import {
  isCountLimitedToVoters,
  entryRangePhrase,
  countOfVotersPhrase,
  withShortCommand,
} from './phrase-parts.js';

const acceptanceTitle = (fact: FactOfKind<'append-accepted'>) => {
  const sent = entryRangePhrase(fact.prevLogIndex + 1, fact.prevLogIndex + fact.entries);
  if (fact.entries === 0) return phrase('accepts-heartbeat', fact);
  return fact.stored === 0
    ? phrase('has-already', { ...fact, range: sent })
    : phrase('stores', {
        ...fact,
        range: entryRangePhrase(fact.from, fact.from - 1 + fact.stored),
      });
};

const commitTitle = (fact: FactOfKind<'committed'>) => {
  if (isCountLimitedToVoters(fact))
    return phrase('commits-among', {
      ...fact,
      share: countOfVotersPhrase(fact.copies, fact.clusterSize, fact),
    });
  if (fact.clusterSize === 1) return phrase('commits-alone', fact);
  return phrase(fact.to === fact.from + 1 ? 'commits' : 'commits-all', fact);
};

/** The titles of facts about logs. */
export const replicationTitles = {
  'append-refused': (fact: FactOfKind<'append-refused'>) => {
    if (fact.reason === 'stale-term') return phrase('append-term-over', fact);
    return fact.reason === 'no-entry'
      ? phrase('no-entry-there', fact)
      : phrase('other-term-there', { ...fact, ownTerm: fact.ownTerm ?? 0 });
  },
  'entries-deleted': (fact: FactOfKind<'entries-deleted'>) =>
    phrase(fact.from === fact.to ? 'deletes-entry' : 'deletes-entries', fact),
  'append-accepted': (fact: FactOfKind<'append-accepted'>) =>
    fact.snapshot !== undefined &&
    fact.despite === undefined &&
    fact.entries > 0 &&
    fact.stored === 0
      ? phrase('stores-nothing', fact)
      : acceptanceTitle(fact),
  'heartbeat-sent': (fact: FactOfKind<'heartbeat-sent'>) => phrase('sends-heartbeats', fact),
  'entry-stored': (fact: FactOfKind<'entry-stored'>) => {
    if (fact.rule === 'members') return phrase('stores-configuration', fact);
    return fact.rule === 'no-op'
      ? phrase('stores-no-op', fact)
      : phrase('stores-command', withShortCommand(fact));
  },
  'append-acknowledged': (fact: FactOfKind<'append-acknowledged'>) =>
    phrase(fact.matchIndex === fact.before ? 'hears-from' : 'match-grows', fact),
  'commit-withheld': (fact: FactOfKind<'commit-withheld'>) =>
    isCountLimitedToVoters(fact)
      ? phrase('withholds-among', {
          ...withShortCommand(fact),
          share: countOfVotersPhrase(fact.copies, fact.clusterSize, fact),
        })
      : phrase('does-not-commit', withShortCommand(fact)),
  'next-index-lowered': (fact: FactOfKind<'next-index-lowered'>) =>
    phrase('next-index-lowered', fact),
  'rejection-ignored': (fact: FactOfKind<'rejection-ignored'>) => phrase('ignores-rejection', fact),
  committed: commitTitle,
  'commit-learned': (fact: FactOfKind<'commit-learned'>) =>
    phrase(fact.despite === undefined ? 'learns-commit' : 'marks-committed', {
      ...fact,
      count: fact.to - fact.from,
      range: entryRangePhrase(fact.from + 1, fact.to),
    }),
  applied: (fact: FactOfKind<'applied'>) =>
    phrase('applies', { ...fact, range: entryRangePhrase(fact.from + 1, fact.to) }),
};
