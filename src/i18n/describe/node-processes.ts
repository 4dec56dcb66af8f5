import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import type { DiskLoss } from '../../core/server/raft-server.js';
import { phrase } from '../phrases.js';
import { panicPhrases } from './panics.js';
import type { Restart } from '../../teaching/explain/event-summary.js';

const DISK_PARTS = { currentTerm: 'the-term', votedFor: 'the-vote', log: 'the-log' } as const;

const diskPartPhrase = (part: DiskLoss) => {
  if (typeof part === 'string') return phrase(DISK_PARTS[part]);
  return phrase(part.newest === 1 ? 'newest-entry' : 'newest-entries', part);
};

export const diskLossPhrase = (node: NodeId, loses: readonly DiskLoss[]) => {
  const last = loses.at(-1);
  const count = typeof last === 'object' ? loses.length - 1 + last.newest : loses.length;
  return phrase('is-lost', { node, loses, parts: loses.map(diskPartPhrase), count });
};

/** Says that a restarted server is a follower, and what it has read from its disk or has lost. */
export function restartPhrases(restart: Restart) {
  const { node, term, votedFor, loses } = restart;
  const inTerm = phrase('returns-in-term', restart);
  if (loses === 'wiped') return [inTerm, phrase('disk-gone', restart)];
  const losses = loses.length === 0 ? [] : [phrase('was-lost', diskLossPhrase(node, loses).values)];
  if (term === 0 || loses.includes('currentTerm') || loses.includes('votedFor'))
    return [inTerm, ...losses];
  const ofVote = votedFor === node ? 'returns-with-own-vote' : 'returns-with-vote';
  return [
    votedFor === null
      ? phrase('returns-without-vote', restart)
      : phrase(ofVote, { ...restart, votedFor }),
    ...losses,
  ];
}

function restoredStatePhrases(fact: FactOfKind<'restarted'>) {
  const { entries, snapshot, recorded } = fact;
  if (recorded === undefined) {
    if (snapshot !== undefined)
      return [phrase('finds-snapshot', { ...fact, snapshot, entries: entries - snapshot })];
    return entries === 0 ? [] : [phrase('finds-entries', fact), phrase('rebuilds-values', fact)];
  }
  const { commitIndex } = recorded;
  if (commitIndex === null) return [];
  if (entries === 0) return [phrase('log-is-empty', fact)];
  return [
    phrase('starts-with', { ...fact, commitIndex }),
    ...(commitIndex > (snapshot ?? 0) ? [phrase('saves-commit-index', fact)] : []),
  ];
}

/** Phrases about processes, their disks, clocks and timers. */
export const nodeProcessPhrases = {
  killed: (fact: FactOfKind<'killed'>) => {
    const title = phrase(fact.by === 'you' ? 'you-crashed' : 'crashes', fact);
    if (fact.recorded) return [title];
    const { snapshot } = fact;
    const log =
      snapshot === undefined
        ? phrase(fact.entries === 0 ? 'log-is-empty' : 'keeps-entries', fact)
        : phrase('keeps-snapshot', { ...fact, snapshot, entries: fact.entries - snapshot });
    const effect =
      fact.loses.length === 0 ? phrase('is-silent', fact) : diskLossPhrase(fact.node, fact.loses);
    return [title, effect, log];
  },
  panicked: panicPhrases,
  restarted: (fact: FactOfKind<'restarted'>) => [
    phrase(fact.by === 'you' ? 'you-restarted' : 'is-restarted', fact),
    ...restoredStatePhrases(fact),
  ],
  wiped: (fact: FactOfKind<'wiped'>) => [
    phrase(fact.by === 'you' ? 'you-wiped' : 'is-wiped', fact),
    phrase('disk-gone', fact),
    phrase('not-survived', fact),
  ],
  frozen: (fact: FactOfKind<'frozen'>) => [
    phrase(fact.by === 'you' ? 'you-froze' : 'is-frozen', fact),
    phrase('stands-still', fact),
  ],
  thawed: (fact: FactOfKind<'thawed'>) => [
    phrase(fact.by === 'you' ? 'you-thawed' : 'is-thawed', fact),
    phrase(fact.waiting === 0 ? 'nothing-queued' : 'queue-arrives', fact),
  ],
  'timed-out-by-hand': (fact: FactOfKind<'timed-out-by-hand'>) => [
    phrase(fact.by === 'you' ? 'you-expired-timer' : 'timer-expired', fact),
  ],

  'beat-by-hand': (fact: FactOfKind<'beat-by-hand'>) => [
    fact.isCandidate
      ? phrase(fact.by === 'you' ? 'you-made-retry' : 'made-to-retry', fact)
      : phrase(fact.by === 'you' ? 'you-made-beat' : 'made-to-beat', fact),
  ],
  'sent-by-hand': (fact: FactOfKind<'sent-by-hand'>) => [
    phrase('sends-up-to', fact),
    phrase('request-may-end-early', fact),
  ],
  'clock-set': (fact: FactOfKind<'clock-set'>) => [
    phrase(fact.rate === 1 ? 'clock-is-usual' : 'clock-runs-at', fact),
    phrase('new-timers-follow', fact),
  ],
  'timer-set': (fact: FactOfKind<'timer-set'>) => [
    phrase(fact.by === 'you' ? 'you-set-timer' : 'timer-is-set', fact),
    phrase('only-this-timeout', fact),
  ],
  'timer-reset': (fact: FactOfKind<'timer-reset'>) => [
    phrase(fact.isHeartbeat ? 'heartbeat-resets-timer' : 'message-resets-timer', fact),
    phrase('set-time-is-gone', fact),
  ],
  'timers-met': (fact: FactOfKind<'timers-met'>) =>
    fact.nodes.length === 1
      ? [phrase('one-timer-set', fact)]
      : [phrase('timers-meet', fact), phrase('unless-reset', fact)],
  'timers-spread': (fact: FactOfKind<'timers-spread'>) =>
    fact.nodes.length === 1
      ? [phrase('one-timer-drawn', fact)]
      : [phrase('timers-spread', fact), phrase('first-may-win', fact)],
};
