import type { FactOfKind } from '../../core/simulation/facts.js';
import type {
  Highlight,
  AnnotatedEvent,
  EntryReferencedByText,
} from '../../teaching/annotations/annotation-types.js';
import { phrase } from '../phrases.js';
import { termComparisonPhrases } from './election-verdicts.js';
import { nodeIn } from './phrase-parts.js';

function heartbeatVerdict(fact: FactOfKind<'append-accepted'>, { before, after }: AnnotatedEvent) {
  const [was, is] = [before, after].map((world) => nodeIn(world, fact.node)?.electionTimer);
  const verdict = phrase('accepts-heartbeat', fact);
  return is && is.deadline !== was?.deadline ? [verdict, phrase('resets-timer', fact)] : [verdict];
}

const meetsNewLeader = ({ after }: AnnotatedEvent): boolean =>
  after.event.facts.some(({ kind }) => kind === 'leader-recognised');

function acceptedVerdict(
  fact: FactOfKind<'append-accepted'>,
  event: AnnotatedEvent,
  highlight: Highlight,
) {
  // Label an accepted heartbeat only if it is the latest event. A label for an earlier heartbeat would distract from
  // the highlighted decision, unless both servers decide to follow a new leader.
  const isLabelled =
    event.after.events === highlight.latest.after.events ||
    [event, highlight.latest].every(meetsNewLeader);
  if (fact.entries === 0) return isLabelled ? heartbeatVerdict(fact, event) : [];
  if (fact.stored === 0) return [phrase('has-them-already', fact)];
  const { annotations, exchange } = event;
  const { from, stored, prevLogIndex } = fact;
  const verdict = phrase(stored === 1 ? 'stored' : 'stored-several', {
    from,
    to: from + stored - 1,
  });
  const isChecked =
    annotations.some(({ kind }) => kind === 'compare') && fact.despite !== 'no-match';
  if (!isChecked || exchange?.path !== '/append_entries') return [verdict];
  return [verdict, phrase('entry-matches', { prevLogIndex, term: exchange.request.prevLogTerm })];
}

/** Lists the followers about which a leader has made the same decision in a highlight. */
function followersIn(
  own: FactOfKind<'append-acknowledged' | 'next-index-lowered'>,
  { events }: Highlight,
) {
  const ids = events.flatMap(({ fact }) =>
    fact.kind === own.kind && 'follower' in fact && fact.node === own.node ? fact.follower : [],
  );
  const followers = [...new Set([own.follower, ...ids])].toSorted();
  return { followers, followerCount: followers.length };
}

function acknowledgedVerdict(
  fact: FactOfKind<'append-acknowledged'>,
  event: AnnotatedEvent,
  highlight: Highlight,
) {
  const { node, matchIndex: index } = fact;
  if (index <= fact.before) return [];
  const verdict = phrase(event.hasDoubtfulCopies === true ? 'assumes-copy' : 'notes-copy', {
    node,
    index,
    ...followersIn(fact, highlight),
  });
  const count = event.annotations.find((annotation) => annotation.kind === 'count')?.counted.length;
  return count === undefined
    ? [verdict]
    : [verdict, phrase('counted-copies', { node, index, count })];
}

function refusedVerdict(fact: FactOfKind<'append-refused'>) {
  if (fact.reason === 'stale-term')
    return [phrase('rejects-old-term', fact), ...termComparisonPhrases(fact.leader, fact)];
  const { ownTerm, prevLogTerm } = fact;
  if (ownTerm === null) return [phrase('entry-missing', fact)];
  const verdict = phrase('entry-differs', fact);
  // Omit the compared terms if prevLogTerm is negative, which in a recording means that it is unknown.
  if (prevLogTerm < 0) return [verdict];
  return [verdict, phrase('entry-terms', { leader: fact.leader, own: ownTerm, sent: prevLogTerm })];
}

/** Several entries are called deleted, because the leader may have fewer entries to put in their place. */
const CONFLICT_KEYS = {
  one: { uncommitted: 'overwritten', committed: 'committed-overwritten' },
  several: { uncommitted: 'tail-deleted', committed: 'committed-tail-deleted' },
} as const;

/**
 * Describes a deletion, and how many copies of its first entry remain. The count covers all struck-out copies that are
 * displayed.
 */
function overwriteVerdict(
  fact: FactOfKind<'entries-deleted'>,
  event: AnnotatedEvent,
  highlight: Highlight,
) {
  const strike = event.annotations.find((annotation) => annotation.kind === 'strike');
  const isConflict = fact.leaderTerm !== null && fact.leaderTerm !== fact.ownTerm;
  const { from, to } = fact;
  const keys = CONFLICT_KEYS[to > from ? 'several' : 'one'];
  const verdict = isConflict
    ? phrase(strike?.wasCommitted ? keys.committed : keys.uncommitted, { from, to })
    : phrase('deleted');
  if (strike === undefined) return [verdict];
  const counts = [strike, ...highlight.struckOutEntries]
    .filter(({ index, entry }) => index === strike.index && entry.term === strike.entry.term)
    .map(({ copies }) => copies);
  const had = Math.max(...counts.map(({ before }) => before));
  const left = Math.min(...counts.map(({ after }) => after));
  return [verdict, phrase('copies-left', { from, had, left })];
}

function committedVerdict(fact: FactOfKind<'committed'>, event: AnnotatedEvent) {
  const { node, to: index, old, despite } = fact;
  if (despite === undefined && event.hasDoubtfulCopies === true)
    return [phrase('marks-it-committed', fact)];
  const counts = { node, index, count: fact.copies, size: fact.clusterSize };
  const verdict = phrase(old === undefined ? 'committed' : 'committed-by-both', counts);
  if (old !== undefined && despite !== 'earlier-term')
    return [
      verdict,
      phrase('confirmed-in-both', { ...counts, oldCount: old.count, oldSize: old.size }),
    ];
  if (despite === 'too-few') return [verdict, phrase('confirmed', counts)];
  const leader = nodeIn(event.after, node);
  const term = leader?.log.has(index) ? leader.log.at(index).term : 0;
  if (!leader || term <= 0) return [verdict];
  const { currentTerm } = leader;
  return [
    verdict,
    phrase(term === currentTerm ? 'current-term' : 'other-term', { index, term, currentTerm }),
  ];
}

function learnedVerdict(fact: FactOfKind<'commit-learned'>, event: AnnotatedEvent) {
  const { node, from, to, leaderCommit } = fact;
  if (to <= from || to > leaderCommit) return [];
  if (event.hasDoubtfulCopies === true) return [phrase('marks-it-committed', fact)];
  const first = from + 1;
  return [phrase(first === to ? 'learns-commit' : 'learns-commits', { node, first, to })];
}

function namedEntryVerdict(named: EntryReferencedByText) {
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

/** Maps each kind of log fact to its phrases: the server's decision, then the compared values. */
export const logVerdicts = {
  'append-accepted': acceptedVerdict,
  'append-acknowledged': acknowledgedVerdict,
  'append-refused': refusedVerdict,
  'entries-deleted': overwriteVerdict,
  'next-index-lowered': (
    fact: FactOfKind<'next-index-lowered'>,
    _: AnnotatedEvent,
    highlight: Highlight,
  ) => [
    phrase('retries', fact),
    phrase('to-follower', { ...fact, ...followersIn(fact, highlight) }),
  ],
  committed: committedVerdict,
  'commit-withheld': (fact: FactOfKind<'commit-withheld'>, event: AnnotatedEvent) => [
    phrase(event.isWithheldCommitted ? 'commit-not-known' : 'may-not-commit', fact),
    phrase('other-term', fact),
  ],
  'commit-learned': learnedVerdict,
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
    fact.how === 'appended' || fact.how === 'received'
      ? [phrase(fact.configuration.voters.length > 1 ? 'joint-members' : 'new-members', fact)]
      : [],
};
