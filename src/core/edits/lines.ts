import { areCompatible, type CapabilityName } from '../raft/capabilities.js';
import { line, type Line } from './line.js';
import { linesBeyond } from './capability-lines.js';
import type { Type } from './types.js';

const log = { log: 'log', lastLogIndex: 'number' } as const;
const request = { prevLogIndex: 'number', entries: 'entries' } as const;
const terms = { term: 'number', currentTerm: 'number' } as const;
const reply = { requestTerm: 'number', currentTerm: 'number' } as const;

/**
 * Every decision of Figure 2 as an expression. `src/core/edits/compile-rules.ts` says what each is asked for. Links and files contain
 * the names, so they never change.
 */
export const lines = {
  // Elections

  /** The votes, or copies of an entry, that a cluster of n servers needs. */
  majority: line('number', '⌊n / 2⌋ + 1', { n: 'number' }),
  'election-term': line('number', 'currentTerm + 1', { currentTerm: 'number' }),
  vote: line('truth', 'votedFor = null or votedFor = candidateId', {
    votedFor: 'node',
    candidateId: 'node',
  }),
  'up-to-date': line('truth', '(lastLogTerm, lastLogIndex) ≥ (myLastTerm, myLastIndex)', {
    lastLogTerm: 'number',
    lastLogIndex: 'number',
    myLastTerm: 'number',
    myLastIndex: 'number',
  }),
  'count-vote': line('truth', 'voter ∉ votes', { voter: 'node', votes: 'nodes' }),
  'vote-reply': line('truth', 'requestTerm = currentTerm', reply),
  /** The vote of a candidate after it has recognised the leader of its term. */
  'vote-after-yielding': line('node', 'votedFor', { votedFor: 'node' }),

  // Terms

  stale: line('truth', 'term < currentTerm', terms),
  'newer-request': line('truth', 'term > currentTerm', terms),
  'newer-reply': line('truth', 'term > currentTerm', terms),

  // Timers

  'vote-resets-timer': line('truth', 'voteGranted', { voteGranted: 'truth' }),
  'append-resets-timer': line('truth', 'term ≥ currentTerm', { ...terms, entries: 'entries' }),
  'election-timeout': line('number', 'random', { random: 'number', heartbeatInterval: 'number' }),
  'heartbeat-interval': line('number', 'heartbeatInterval', {
    heartbeatInterval: 'number',
    electionTimeout: 'number',
  }),
  /** True if a new leader starts a timer of its own, instead of going on with the election timer. */
  'leader-timer': line('truth', 'true', {}),

  // The log of a follower

  /** True if a request must pass the consistency check. */
  checked: line('truth', 'true', { entries: 'entries' }),
  'log-matches': line(
    'truth',
    'prevLogIndex ≤ lastLogIndex and log[prevLogIndex].term = prevLogTerm',
    { prevLogIndex: 'number', prevLogTerm: 'number', ...log },
  ),
  /** Asked for each entry `i` after prevLogIndex. The first one that conflicts is deleted. */
  conflict: line('truth', 'i ≤ lastNewIndex and log[i].term ≠ new[i].term', {
    i: 'number',
    lastNewIndex: 'number',
    new: 'log',
    ...log,
  }),
  /** The last entry that is deleted together with a conflicting one. */
  'delete-to': line('number', 'lastLogIndex', { i: 'number', lastLogIndex: 'number' }),
  /** Asked for each new entry `i`. */
  append: line('truth', 'i > lastLogIndex', { i: 'number', lastLogIndex: 'number' }),
  'follower-commit': line(
    'number',
    'max(commitIndex, min(leaderCommit, prevLogIndex + |entries|))',
    { commitIndex: 'number', leaderCommit: 'number', ...request, lastLogIndex: 'number' },
  ),

  // Replication

  'match-index': line('number', 'prevLogIndex + |entries|', { ...request, lastLogIndex: 'number' }),
  success: line('truth', 'success', { success: 'truth' }),
  'append-reply': line('truth', 'requestTerm = currentTerm', reply),
  'next-index': line('number', 'nextIndex - 1', { nextIndex: 'number', lastLogIndex: 'number' }),
  'tells-length': line('truth', 'false', {}),
  /** How many of the missing entries a heartbeat carries. */
  'heartbeat-entries': line('number', 'missing', { missing: 'number' }),
  /** Asked for each index `N` above commitIndex, the highest first. */
  commit: line('truth', 'count(matchIndex[i] ≥ N) ≥ majority and log[N].term = currentTerm', {
    matchIndex: 'indexes',
    N: 'number',
    majority: 'number',
    log: 'log',
    currentTerm: 'number',
    commitIndex: 'number',
  }),
  /** The matchIndex that a new leader begins with. */
  'first-match': line('number', '0', { oldMatchIndex: 'number' }),
  /** The last entry that a leader keeps after it steps down. */
  'log-after-leading': line('number', 'lastLogIndex', {
    lastLogIndex: 'number',
    commitIndex: 'number',
  }),

  // The disk

  'disk-term': line('number', 'currentTerm', { currentTerm: 'number' }),
  'disk-vote': line('node', 'votedFor', { votedFor: 'node' }),
  /** The last entry on disk. */
  'disk-log': line('number', 'lastLogIndex', { lastLogIndex: 'number', commitIndex: 'number' }),

  ...linesBeyond,
} as const satisfies Record<string, Line<Type>>;

export type LineName = keyof typeof lines;

/** Changed lines, each as text. */
export type Edits = Readonly<Partial<Record<LineName, string>>>;

/** The capabilities that edited lines belong to. Of two that exclude each other, the first counts. */
export function needsOf(edits: Edits): readonly CapabilityName[] {
  const all = [...new Set(Object.keys(edits).flatMap((name) => lines[name as LineName].needs))];
  return all.filter((one, i) => all.slice(0, i).every((other) => areCompatible([one, other])));
}
