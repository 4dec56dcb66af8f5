import type { FactOfKind } from '../../core/simulation/facts.js';
import type { Beat, MarkedEvent, NamedEntry } from '../../teaching/marks/mark-types.js';
import { phrase } from '../phrases.js';
import { comparedTerms, comparison } from './election-verdicts.js';
import { nodeIn } from './phrase-parts.js';

function acceptedVerdict(fact: FactOfKind<'append-accepted'>, { marks, exchange }: MarkedEvent) {
  if (fact.stored === 0) return fact.entries > 0 ? [phrase('has-them-already', fact)] : [];
  const isChecked = marks.some(({ kind }) => kind === 'compare') && fact.despite !== 'no-match';
  if (!isChecked || exchange?.path !== '/append_entries') return [phrase('stored')];
  const { prevLogTerm } = exchange.request;
  return [
    phrase('entry-matches', fact),
    phrase('entry-terms', comparison(prevLogTerm, prevLogTerm)),
  ];
}

function refusedVerdict(fact: FactOfKind<'append-refused'>) {
  if (fact.reason === 'stale-term')
    return [phrase('rejects-old-term'), ...comparedTerms(fact.term, fact.currentTerm)];
  const { ownTerm, prevLogTerm } = fact;
  if (ownTerm === null) return [phrase('entry-missing', fact)];
  const verdict = phrase('entry-differs', fact);
  // In a recording, a negative number stands for an unknown one.
  if (prevLogTerm < 0) return [verdict];
  return [verdict, phrase('entry-terms', { left: ownTerm, sign: '≠', right: prevLogTerm })];
}

/** The count covers all of the entry's struck copies that are in view. */
function overwriteVerdict(fact: FactOfKind<'entries-deleted'>, event: MarkedEvent, beat: Beat) {
  const strike = event.marks.find((mark) => mark.kind === 'strike');
  const isConflict = fact.leaderTerm !== null && fact.leaderTerm !== fact.ownTerm;
  const verdict = isConflict
    ? phrase(strike?.wasCommitted ? 'committed-overwritten' : 'overwritten')
    : phrase('deleted');
  if (strike === undefined) return [verdict];
  const counts = [strike, ...beat.strikes]
    .filter(({ index, entry }) => index === strike.index && entry.term === strike.entry.term)
    .map(({ copies }) => copies);
  const had = Math.max(...counts.map(({ before }) => before));
  const left = Math.min(...counts.map(({ after }) => after));
  return [verdict, phrase('copies-left', { had, left, size: event.after.servers.length })];
}

function committedVerdict(fact: FactOfKind<'committed'>, { after }: MarkedEvent) {
  const { node, to: index, old, despite } = fact;
  const counts = { node, index, count: fact.copies, size: fact.clusterSize };
  const verdict = phrase(old === undefined ? 'committed' : 'committed-by-both', counts);
  if (old !== undefined && despite !== 'earlier-term')
    return [
      verdict,
      phrase('confirmed-in-both', { ...counts, oldCount: old.count, oldSize: old.size }),
    ];
  if (despite === 'too-few') return [verdict, phrase('confirmed', counts)];
  const leader = nodeIn(after, node);
  const term = leader?.log.has(index) ? leader.log.at(index).term : 0;
  if (!leader || term <= 0) return [verdict];
  return [verdict, phrase('current-term', { index, ...comparison(term, leader.currentTerm) })];
}

function namedEntryVerdict(named: NamedEntry) {
  const { node, index, isCommitted, isUnmarked, tally, leaderWithoutIt: leader } = named;
  const { count, size, needed, joint } = tally;
  if (size === 0) return [];
  const { old } = joint;
  const copies =
    old === undefined
      ? phrase('copies', { count, size })
      : phrase('copies-in-both', { count, size, oldCount: old.count, oldSize: old.size });
  if (isCommitted === null) return [phrase('entry-copies', { node, index, copies })];
  const verdict = phrase(isCommitted ? 'is-committed' : 'not-committed', { node, index, copies });
  if (isCommitted) return isUnmarked ? [verdict, phrase('committed-unnoticed')] : [verdict];
  if (count < needed) return [verdict, phrase('needs-copies', { needed })];
  return leader === null ? [verdict] : [verdict, phrase('leader-lacks', { leader })];
}

/** For each kind of fact, its verdict and then the compared values. */
export const logVerdicts = {
  'append-accepted': acceptedVerdict,
  'append-refused': refusedVerdict,
  'entries-deleted': overwriteVerdict,
  'next-index-lowered': (fact: FactOfKind<'next-index-lowered'>) => [phrase('retries', fact)],
  committed: committedVerdict,
  'commit-withheld': (fact: FactOfKind<'commit-withheld'>) => [
    phrase('may-not-commit', fact),
    phrase('current-term', { index: fact.index, ...comparison(fact.term, fact.currentTerm) }),
  ],
  'commit-learned': (fact: FactOfKind<'commit-learned'>) =>
    fact.from < fact.to && fact.to <= fact.leaderCommit ? [phrase('learns-commit', fact)] : [],
  'entry-named': namedEntryVerdict,
  'snapshot-taken': (fact: FactOfKind<'snapshot-taken'>) => [
    phrase('takes-snapshot', fact),
    phrase('snapshot-covers', fact),
  ],
  'snapshot-sent': ({ nextIndex, ...fact }: FactOfKind<'snapshot-sent'>) => [
    phrase('sends-snapshot', fact),
    ...(nextIndex === null ? [] : [phrase('entry-compacted', { ...fact, nextIndex })]),
  ],
  'snapshot-installed': (fact: FactOfKind<'snapshot-installed'>) => [
    phrase('installs-snapshot', fact),
    phrase('snapshot-covers', fact),
  ],
  configured: (fact: FactOfKind<'configured'>) =>
    fact.how === 'appended' || fact.how === 'received' ? [phrase('new-members', fact)] : [],
};
