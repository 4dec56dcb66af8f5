import type { FactOfKind } from '../../core/simulation/facts.js';
import type { OldVotersTallyField } from '../../core/raft/quorum.js';
import type { Beat, MarkedEvent, NamedEntry } from '../../teaching/marks/mark-types.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';
import { oldTermReasons } from './election-notes.js';
import { entryRangePhrase, nodeIn, withShortCommand } from './phrase-parts.js';

const appendRequestOf = ({ exchange }: MarkedEvent) =>
  exchange?.path === '/append_entries' ? exchange.request : null;

const strikeOf = ({ marks }: MarkedEvent) => marks.find((mark) => mark.kind === 'strike');

/** `2 of 3 copies`, or the counts of both the old and the new voters. */
const copiesPhrase = (count: number, size: number, { old }: OldVotersTallyField) =>
  old === undefined
    ? phrase('copies', { count, size })
    : phrase('copies-in-both', { count, size, oldCount: old.count, oldSize: old.size });

function acceptedNote(fact: FactOfKind<'append-accepted'>, event: MarkedEvent) {
  const { marks, before, after } = event;
  const isChecked = marks.some(({ kind }) => kind === 'compare') && fact.despite !== 'no-match';
  const check = { ...fact, prevLogTerm: appendRequestOf(event)?.prevLogTerm ?? 0 };
  if (fact.stored === 0 && fact.entries > 0 && !fact.despite)
    return [phrase('keeps-log', fact), phrase('has-them-already')];
  if (fact.stored === 0) {
    const [was, is] = [before, after].map((world) => nodeIn(world, fact.node)?.electionTimer);
    return [phrase('hears-leader', fact), ...(was === is ? [] : [phrase('timer-reset', fact)])];
  }
  const entries = entryRangePhrase(fact.from, fact.from + fact.stored - 1);
  const stores = phrase('stores', { ...fact, entries });
  if (isChecked) return [stores, phrase('entry-matches', check)];
  return [stores, phrase('sent-by', fact)];
}

function refusedNote(fact: FactOfKind<'append-refused'>) {
  if (fact.reason === 'stale-term') return [phrase('rejects', fact), ...oldTermReasons(fact)];
  const { ownTerm, prevLogTerm } = fact;
  const verdict = phrase('no-match', fact);
  if (ownTerm === null) return [verdict, phrase('entry-missing', fact)];
  // In a recording, a negative number stands for an unknown one.
  return prevLogTerm < 0 ? [verdict] : [verdict, phrase('terms-differ', { ...fact, ownTerm })];
}

/** The copies are counted from before the beat's first overwrite. */
function overwriteNote(fact: FactOfKind<'entries-deleted'>, event: MarkedEvent, { events }: Beat) {
  const count = fact.to - fact.from + 1;
  const strike = strikeOf(event);
  const isConflict = fact.leaderTerm !== null && fact.leaderTerm !== fact.ownTerm;
  const verdict = isConflict
    ? [
        phrase('overwritten', { index: fact.from }),
        ...(count > 1 ? [phrase('later-deleted', { count: count - 1 })] : []),
      ]
    : [phrase('deleted', { count })];
  if (strike === undefined) return verdict;
  const { entry, wasCommitted } = strike;
  const first = strikeOf(events[0] ?? event) ?? strike;
  const had = first.copies.before;
  const left = strike.copies.after;
  const command = commandInSentence(entry.command);
  const size = event.after.servers.length;
  const pastKey = first.wasOnMajority ? 'majority-not-committed' : 'was-not-committed';
  return [
    ...verdict,
    phrase('copies-left', { command, had, left, size }),
    ...(wasCommitted === null ? [] : [phrase(wasCommitted ? 'was-committed' : pastKey)]),
  ];
}

function committedNote(fact: FactOfKind<'committed'>, { after, marks }: MarkedEvent) {
  const nodes = marks.find((mark) => mark.kind === 'count')?.unconfirmed ?? [];
  const copies = copiesPhrase(fact.copies, fact.clusterSize, fact);
  const term = nodeIn(after, fact.node)?.currentTerm ?? 0;
  const earlier = entryRangePhrase(fact.from + 1, fact.to - 1);
  return [
    phrase('committed', { copies, node: fact.node, index: fact.to }),
    ...(fact.despite ? [] : [phrase('majority-in-own-term', { index: fact.to, term })]),
    ...(fact.despite === 'earlier-term' ? [phrase('not-own-term', { index: fact.to, term })] : []),
    ...(fact.to - fact.from > 1 ? [phrase('commits-earlier', { earlier })] : []),
    ...(nodes.length > 0 ? [phrase('not-confirmed', { nodes })] : []),
  ];
}

function withheldNote(fact: FactOfKind<'commit-withheld'>) {
  const copies = copiesPhrase(fact.copies, fact.clusterSize, fact);
  return [phrase('may-not-commit', { ...fact, copies }), phrase('from-earlier-term', fact)];
}

function namedEntryNote(named: NamedEntry) {
  const { node, index, entry, isCommitted, isUnmarked, tally, leaderWithoutIt } = named;
  const { count, size, needed, joint } = tally;
  if (size === 0) return [];
  const verdict = phrase('entry-copies', {
    node,
    index,
    command: commandInSentence(entry.command),
    copies: copiesPhrase(count, size, joint),
  });
  if (isCommitted === null) return [verdict];
  if (isCommitted) return [verdict, phrase(isUnmarked ? 'committed-unnoticed' : 'is-committed')];
  return [
    verdict,
    count < needed ? phrase('needs-copies', { needed }) : phrase('not-counted'),
    ...(leaderWithoutIt === null ? [] : [phrase('leader-lacks', { leader: leaderWithoutIt })]),
  ];
}

/** For each kind of fact, the verdict of its note and then its reasons. */
export const logNotes = {
  'heartbeat-sent': (fact: FactOfKind<'heartbeat-sent'>) => [
    phrase('sends-heartbeats', fact),
    phrase('heartbeat-due'),
  ],
  'entry-stored': (fact: FactOfKind<'entry-stored'>) => [
    phrase('leader-stores', withShortCommand(fact)),
    phrase('only-copy'),
  ],
  'append-accepted': acceptedNote,
  'append-refused': refusedNote,
  'entries-deleted': overwriteNote,
  'next-index-lowered': (fact: FactOfKind<'next-index-lowered'>, event: MarkedEvent) => {
    const index = appendRequestOf(event)?.prevLogIndex ?? 0;
    return [
      phrase('goes-back', fact),
      ...(index > 0 ? [phrase('was-rejected', { ...fact, index })] : []),
    ];
  },
  committed: committedNote,
  'commit-withheld': withheldNote,
  'commit-learned': (fact: FactOfKind<'commit-learned'>, { exchange }: MarkedEvent) =>
    fact.from < fact.to && fact.to <= fact.leaderCommit && exchange !== null
      ? [
          phrase('learns-commit', fact),
          phrase('leader-says', { leader: exchange.from, index: fact.to }),
        ]
      : [],
  'entry-named': namedEntryNote,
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
      ? [phrase('new-members', fact), phrase('counts-once-stored')]
      : [],
};
