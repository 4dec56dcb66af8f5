import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import type { DiskLoss } from '../../core/server/raft-server.js';
import { phrase } from '../phrases.js';
import { panicTitle } from './panics.js';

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

/** The titles of facts about processes, their disks, clocks and timers. */
export const nodeProcessTitles = {
  killed: (fact: FactOfKind<'killed'>) =>
    phrase(fact.by === 'you' ? 'you-crashed' : 'crashes', fact),
  panicked: panicTitle,
  restarted: (fact: FactOfKind<'restarted'>) =>
    phrase(fact.by === 'you' ? 'you-restarted' : 'is-restarted', fact),
  wiped: (fact: FactOfKind<'wiped'>) => phrase(fact.by === 'you' ? 'you-wiped' : 'is-wiped', fact),
  frozen: (fact: FactOfKind<'frozen'>) =>
    phrase(fact.by === 'you' ? 'you-froze' : 'is-frozen', fact),
  thawed: (fact: FactOfKind<'thawed'>) =>
    phrase(fact.by === 'you' ? 'you-thawed' : 'is-thawed', fact),
  'timed-out-by-hand': (fact: FactOfKind<'timed-out-by-hand'>) =>
    phrase(fact.by === 'you' ? 'you-expired-timer' : 'timer-expired', fact),
  'beat-by-hand': (fact: FactOfKind<'beat-by-hand'>) =>
    fact.isCandidate
      ? phrase(fact.by === 'you' ? 'you-made-retry' : 'made-to-retry', fact)
      : phrase(fact.by === 'you' ? 'you-made-beat' : 'made-to-beat', fact),
  'sent-by-hand': (fact: FactOfKind<'sent-by-hand'>) => phrase('sends-up-to', fact),
  'clock-set': (fact: FactOfKind<'clock-set'>) =>
    phrase(fact.rate === 1 ? 'clock-is-usual' : 'clock-runs-at', fact),
  'timer-set': (fact: FactOfKind<'timer-set'>) =>
    phrase(fact.by === 'you' ? 'you-set-timer' : 'timer-is-set', fact),
  'timer-reset': (fact: FactOfKind<'timer-reset'>) =>
    phrase(fact.isHeartbeat ? 'heartbeat-resets-timer' : 'message-resets-timer', fact),
  'timers-met': (fact: FactOfKind<'timers-met'>) =>
    phrase(fact.nodes.length === 1 ? 'one-timer-set' : 'timers-meet', fact),
  'timers-spread': (fact: FactOfKind<'timers-spread'>) =>
    phrase(fact.nodes.length === 1 ? 'one-timer-drawn' : 'timers-spread', fact),
};
