import { areCompatible, type CapabilityName } from '../raft/capabilities.js';
import { line, type Line } from './line.js';
import { linesBeyond } from './capability-lines.js';
import type { Type } from './types.js';

const log = { log: 'log', lastLogIndex: 'number' } as const;
const request = { prevLogIndex: 'number', entries: 'entries' } as const;
const terms = { term: 'number', currentTerm: 'number' } as const;
const reply = { requestTerm: 'number', currentTerm: 'number' } as const;

/**
 * Every decision of Figure 2 as an expression. `compile-rules.ts` turns them into rules. Links and files contain the
 * names, so they never change.
 */
export const lines = {
  // Elections

  /** The votes, or copies of an entry, that a cluster of n servers needs. */
  majority: line('votes or copies needed:', 'number', '⌊n / 2⌋ + 1', { n: 'number' }),
  'election-term': line('currentTerm ←', 'number', 'currentTerm + 1', { currentTerm: 'number' }),
  vote: line('grant the vote if', 'truth', 'votedFor = null or votedFor = candidateId', {
    votedFor: 'node',
    candidateId: 'node',
  }),
  'up-to-date': line(
    'grant the vote only if',
    'truth',
    '(lastLogTerm, lastLogIndex) ≥ (myLastTerm, myLastIndex)',
    {
      lastLogTerm: 'number',
      lastLogIndex: 'number',
      myLastTerm: 'number',
      myLastIndex: 'number',
    },
  ),
  'count-vote': line('count the vote if', 'truth', 'voter ∉ votes', {
    voter: 'node',
    votes: 'nodes',
  }),
  'vote-reply': line('use a reply to RequestVote if', 'truth', 'requestTerm = currentTerm', reply),
  /** The vote of a candidate after it has recognised the leader of its term. */
  'vote-after-yielding': line('a candidate that follows: votedFor ←', 'node', 'votedFor', {
    votedFor: 'node',
  }),

  // Terms

  stale: line('reject the request if', 'truth', 'term < currentTerm', terms),
  'newer-request': line('on a request, adopt its term if', 'truth', 'term > currentTerm', terms),
  'newer-reply': line('on a reply, adopt its term if', 'truth', 'term > currentTerm', terms),

  // Timers

  'vote-resets-timer': line('reset election timer if', 'truth', 'voteGranted', {
    voteGranted: 'truth',
  }),
  'append-resets-timer': line('reset election timer if', 'truth', 'term ≥ currentTerm', {
    ...terms,
    entries: 'entries',
  }),
  'election-timeout': line('election timeout ←', 'number', 'random', {
    random: 'number',
    heartbeatInterval: 'number',
  }),
  'heartbeat-interval': line('heartbeat interval ←', 'number', 'heartbeatInterval', {
    heartbeatInterval: 'number',
    electionTimeout: 'number',
  }),
  /** True if a new leader starts a timer of its own, instead of going on with the election timer. */
  'leader-timer': line('a new leader starts a new timer:', 'truth', 'true', {}),

  // The log of a follower

  /** True if a request must pass the consistency check. */
  checked: line('check the previous entry if', 'truth', 'true', { entries: 'entries' }),
  'log-matches': line(
    'accept the entries if',
    'truth',
    'prevLogIndex ≤ lastLogIndex and log[prevLogIndex].term = prevLogTerm',
    { prevLogIndex: 'number', prevLogTerm: 'number', ...log },
  ),
  /** Evaluated for each entry `i` after prevLogIndex. The first one that conflicts is deleted. */
  conflict: line(
    'entry i conflicts if',
    'truth',
    'i ≤ lastNewIndex and log[i].term ≠ new[i].term',
    {
      i: 'number',
      lastNewIndex: 'number',
      new: 'log',
      ...log,
    },
  ),
  /** The last entry that is deleted together with a conflicting one. */
  'delete-to': line('delete from i to', 'number', 'lastLogIndex', {
    i: 'number',
    lastLogIndex: 'number',
  }),
  /** Evaluated for each new entry `i`. */
  append: line('append new entry i if', 'truth', 'i > lastLogIndex', {
    i: 'number',
    lastLogIndex: 'number',
  }),
  'follower-commit': line(
    'commitIndex ←',
    'number',
    'max(commitIndex, min(leaderCommit, prevLogIndex + |entries|))',
    { commitIndex: 'number', leaderCommit: 'number', ...request, lastLogIndex: 'number' },
  ),

  // Replication

  'match-index': line('matchIndex ←', 'number', 'prevLogIndex + |entries|', {
    ...request,
    lastLogIndex: 'number',
  }),
  success: line('treat as success if', 'truth', 'success', { success: 'truth' }),
  'append-reply': line(
    'use a reply to AppendEntries if',
    'truth',
    'requestTerm = currentTerm',
    reply,
  ),
  'next-index': line('nextIndex ←', 'number', 'nextIndex - 1', {
    nextIndex: 'number',
    lastLogIndex: 'number',
  }),
  'tells-length': line('tell the leader the log’s length if', 'truth', 'false', {}),
  /** The number of missing entries that a heartbeat carries. */
  'heartbeat-entries': line('entries in a heartbeat:', 'number', 'missing', { missing: 'number' }),
  /** Evaluated for each index `N` above commitIndex, the highest first. */
  commit: line(
    'commit the highest N with',
    'truth',
    'count(matchIndex[i] ≥ N) ≥ majority and log[N].term = currentTerm',
    {
      matchIndex: 'indexes',
      N: 'number',
      majority: 'number',
      log: 'log',
      currentTerm: 'number',
      commitIndex: 'number',
    },
  ),
  /** The matchIndex that a new leader begins with. */
  'first-match': line('when elected again: matchIndex[i] ←', 'number', '0', {
    oldMatchIndex: 'number',
  }),
  /** The last entry that a leader keeps after it steps down. */
  'log-after-leading': line(
    'a leader that steps down keeps its log up to',
    'number',
    'lastLogIndex',
    {
      lastLogIndex: 'number',
      commitIndex: 'number',
    },
  ),

  // The disk

  'disk-term': line('after a crash: currentTerm ←', 'number', 'currentTerm', {
    currentTerm: 'number',
  }),
  'disk-vote': line('after a crash: votedFor ←', 'node', 'votedFor', { votedFor: 'node' }),
  /** The last entry on disk. */
  'disk-log': line('after a crash: keep the log up to', 'number', 'lastLogIndex', {
    lastLogIndex: 'number',
    commitIndex: 'number',
  }),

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
