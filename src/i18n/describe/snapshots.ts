import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { entryRangePhrase, withShortCommand } from './phrase-parts.js';

/** The titles of facts about snapshots (§7) and client sessions (D§6.3). */
export const snapshotTitles = {
  'compact-by-hand': (fact: FactOfKind<'compact-by-hand'>) =>
    phrase(fact.by === 'you' ? 'you-compact' : 'is-to-compact', fact),
  'snapshot-taken': (fact: FactOfKind<'snapshot-taken'>) =>
    phrase('takes-snapshot', {
      ...fact,
      range: entryRangePhrase(fact.lastIncludedIndex - fact.entries + 1, fact.lastIncludedIndex),
    }),
  'snapshot-sent': (fact: FactOfKind<'snapshot-sent'>) => phrase('sends-snapshot', fact),
  'snapshot-refused': (fact: FactOfKind<'snapshot-refused'>) => phrase('snapshot-term-over', fact),
  'snapshot-ignored': (fact: FactOfKind<'snapshot-ignored'>) => phrase('ignores-snapshot', fact),
  'snapshot-installed': (fact: FactOfKind<'snapshot-installed'>) => {
    const losesLog = fact.despite !== undefined && fact.kept === 0 && fact.discarded > 0;
    return phrase(losesLog ? 'loses-log-to-snapshot' : 'installs-snapshot', fact);
  },
  'snapshot-acknowledged': (fact: FactOfKind<'snapshot-acknowledged'>) =>
    phrase(fact.matchIndex === fact.before ? 'hears-from' : 'match-grows', fact),
  'client-registered': (fact: FactOfKind<'client-registered'>) => phrase('opens-session', fact),
  'duplicate-skipped': (fact: FactOfKind<'duplicate-skipped'>) =>
    phrase('skips-command', withShortCommand(fact)),
};
