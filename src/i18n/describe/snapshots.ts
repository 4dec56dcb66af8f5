import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { entryRangePhrase, withShortCommand } from './phrase-parts.js';

const remainingLogPhrases = (fact: FactOfKind<'snapshot-installed'>) => {
  if (fact.despite !== undefined) return [phrase(`snapshot-${fact.despite}-wrong`, fact)];
  if (fact.kept > 0) return [phrase('keeps-newer', fact)];
  return fact.discarded > 0 ? [phrase('replaces-log', fact)] : [];
};

/** Phrases about snapshots (§7) and client sessions (D§6.3). */
export const snapshotPhrases = {
  'compact-by-hand': (fact: FactOfKind<'compact-by-hand'>) => [
    phrase(fact.by === 'you' ? 'you-compact' : 'is-to-compact', fact),
  ],
  'snapshot-taken': (fact: FactOfKind<'snapshot-taken'>) => [
    phrase('takes-snapshot', {
      ...fact,
      range: entryRangePhrase(fact.lastIncludedIndex - fact.entries + 1, fact.lastIncludedIndex),
    }),
    phrase('snapshot-holds', fact),
    phrase('compacts-alone', fact),
  ],
  'snapshot-sent': ({ nextIndex, ...fact }: FactOfKind<'snapshot-sent'>) => [
    phrase('sends-snapshot', fact),
    ...(nextIndex === null ? [] : [phrase('entry-is-gone', { ...fact, nextIndex })]),
  ],
  'snapshot-refused': (fact: FactOfKind<'snapshot-refused'>) => [
    phrase('snapshot-term-over', fact),
    phrase('is-in-term', fact),
  ],
  'snapshot-ignored': (fact: FactOfKind<'snapshot-ignored'>) => [
    phrase('ignores-snapshot', fact),
    phrase(
      fact.lastIncludedIndex <= fact.commitIndex ? 'snapshot-is-old' : 'snapshot-new-wrong',
      fact,
    ),
  ],
  'snapshot-installed': (fact: FactOfKind<'snapshot-installed'>) => {
    const losesLog = fact.despite !== undefined && fact.kept === 0 && fact.discarded > 0;
    const title = phrase(losesLog ? 'loses-log-to-snapshot' : 'installs-snapshot', fact);
    return [title, ...remainingLogPhrases(fact), phrase('takes-state', fact)];
  },
  'snapshot-acknowledged': (fact: FactOfKind<'snapshot-acknowledged'>) => [
    phrase(fact.matchIndex === fact.before ? 'hears-from' : 'match-grows', fact),
    phrase('confirms-snapshot', fact),
  ],

  'client-registered': (fact: FactOfKind<'client-registered'>) => [
    phrase('opens-session', fact),
    phrase('remembers-number', fact),
  ],
  'duplicate-skipped': (fact: FactOfKind<'duplicate-skipped'>) => [
    phrase('skips-command', withShortCommand(fact)),
    fact.first === null
      ? phrase('has-other-number', fact)
      : phrase('executed-before', { ...fact, first: fact.first }),
  ],
};
