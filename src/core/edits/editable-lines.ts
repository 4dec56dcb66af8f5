import { areCapabilitiesCompatible, type CapabilityName } from '../raft/capabilities.js';
import { defineFigure2Line, type EditableLine } from './define-editable-line.js';
import { CAPABILITY_EDITABLE_LINES } from './capability-editable-lines.js';
import type { ExpressionScope } from './compile-expression.js';
import type { ExpressionType } from './expression-types.js';

const logScope = { log: 'log', lastLogIndex: 'number' } as const;
const requestScope = { prevLogIndex: 'number', entries: 'entries' } as const;
const termScope = { term: 'number', currentTerm: 'number' } as const;
const replyScope = { requestTerm: 'number', currentTerm: 'number', term: 'number' } as const;

/**
 * Every decision of Figure 2 as an expression. `compile-rules.ts` turns the expressions into rules. Never rename a key,
 * because links and files contain the keys.
 */
export const EDITABLE_LINES = {
  // Elections

  /** The votes, or copies of an entry, that a cluster of n servers needs. */
  majority: defineFigure2Line('votes or copies needed:', 'number', '⌊n / 2⌋ + 1', { n: 'number' }),
  'election-term': defineFigure2Line('currentTerm ←', 'number', 'currentTerm + 1', {
    currentTerm: 'number',
  }),
  vote: defineFigure2Line(
    'grant the vote if',
    'boolean',
    'votedFor = null or votedFor = candidateId',
    { votedFor: 'node', candidateId: 'node' },
  ),
  'up-to-date': defineFigure2Line(
    'grant the vote only if',
    'boolean',
    '(lastLogTerm, lastLogIndex) ≥ (myLastTerm, myLastIndex)',
    {
      lastLogTerm: 'number',
      lastLogIndex: 'number',
      myLastTerm: 'number',
      myLastIndex: 'number',
      ...termScope,
      commitIndex: 'number',
    },
  ),
  'count-vote': defineFigure2Line('count the vote if', 'boolean', 'voter ∉ votes', {
    voter: 'node',
    votes: 'nodes',
  }),
  'vote-reply': defineFigure2Line(
    'use a reply to RequestVote if',
    'boolean',
    'requestTerm = currentTerm',
    replyScope,
  ),
  /** The vote of a candidate after it has recognised the leader of its term. */
  'vote-after-yielding': defineFigure2Line(
    'a candidate that follows: votedFor ←',
    'node',
    'votedFor',
    { votedFor: 'node' },
  ),

  // Terms

  stale: defineFigure2Line('reject the request if', 'boolean', 'term < currentTerm', termScope),
  'newer-request': defineFigure2Line(
    'on a request, adopt its term if',
    'boolean',
    'term > currentTerm',
    termScope,
  ),
  'newer-reply': defineFigure2Line(
    'on a reply, adopt its term if',
    'boolean',
    'term > currentTerm',
    termScope,
  ),

  // Timers

  'vote-resets-timer': defineFigure2Line('reset election timer if', 'boolean', 'voteGranted', {
    voteGranted: 'boolean',
  }),
  'append-resets-timer': defineFigure2Line(
    'after adopting a higher term, reset election timer if',
    'boolean',
    'term ≥ currentTerm',
    { ...termScope, entries: 'entries' },
  ),
  'election-timeout': defineFigure2Line('election timeout ←', 'number', 'random', {
    random: 'number',
    heartbeatInterval: 'number',
  }),
  'heartbeat-interval': defineFigure2Line('heartbeat interval ←', 'number', 'heartbeatInterval', {
    heartbeatInterval: 'number',
    electionTimeout: 'number',
  }),
  /** True if a new leader starts a timer of its own, instead of going on with the election timer. */
  'leader-timer': defineFigure2Line('a new leader starts a new timer:', 'boolean', 'true'),

  // The log of a follower

  /** True if a request must pass the consistency check. */
  checked: defineFigure2Line('check the previous entry if', 'boolean', 'true', {
    entries: 'entries',
  }),
  'log-matches': defineFigure2Line(
    'accept the entries if',
    'boolean',
    'prevLogIndex ≤ lastLogIndex and log[prevLogIndex].term = prevLogTerm',
    { prevLogIndex: 'number', prevLogTerm: 'number', ...logScope },
  ),
  /** Evaluated for each entry `i` after prevLogIndex. The first one that conflicts is deleted. */
  conflict: defineFigure2Line(
    'entry i conflicts if',
    'boolean',
    'i ≤ lastNewIndex and log[i].term ≠ new[i].term',
    { i: 'number', lastNewIndex: 'number', new: 'log', ...logScope },
  ),
  /** The last entry that is deleted together with a conflicting one. */
  'delete-to': defineFigure2Line('delete from i to', 'number', 'lastLogIndex', {
    i: 'number',
    lastLogIndex: 'number',
  }),
  /** Decides whether to append the request's entry at index `i`. */
  append: defineFigure2Line('append new entry i if', 'boolean', 'i > lastLogIndex', {
    i: 'number',
    lastLogIndex: 'number',
  }),
  'follower-commit': defineFigure2Line(
    'commitIndex ←',
    'number',
    'max(commitIndex, min(leaderCommit, prevLogIndex + |entries|))',
    { commitIndex: 'number', leaderCommit: 'number', ...requestScope, lastLogIndex: 'number' },
  ),

  // Replication

  'match-index': defineFigure2Line('raise matchIndex to', 'number', 'prevLogIndex + |entries|', {
    ...requestScope,
    lastLogIndex: 'number',
    nextIndex: 'number',
    matchIndex: 'number',
  }),
  success: defineFigure2Line('treat as success if', 'boolean', 'success', {
    success: 'boolean',
    ...termScope,
  }),
  'append-reply': defineFigure2Line(
    'use a reply to AppendEntries if',
    'boolean',
    'requestTerm = currentTerm',
    replyScope,
  ),
  'next-index': defineFigure2Line(
    'after a rejection without a hint: nextIndex ←',
    'number',
    'nextIndex - 1',
    {
      nextIndex: 'number',
      lastLogIndex: 'number',
    },
  ),
  'tells-length': defineFigure2Line(
    'when the log is too short, report its length if',
    'boolean',
    'false',
  ),
  /** The number of missing entries that a heartbeat carries. */
  'heartbeat-entries': defineFigure2Line('entries in a heartbeat:', 'number', 'missing', {
    missing: 'number',
  }),
  /** Decides whether the leader commits index `N`. Each index above commitIndex is tried, the highest first. */
  commit: defineFigure2Line(
    'commit the highest N with',
    'boolean',
    'count(matchIndex[i] ≥ N) ≥ majority and log[N].term = currentTerm',
    {
      matchIndex: 'indexes',
      N: 'number',
      majority: 'number',
      log: 'log',
      currentTerm: 'number',
      commitIndex: 'number',
      n: 'number',
    },
  ),
  /** The matchIndex that a new leader begins with. */
  'first-match': defineFigure2Line('when elected: matchIndex[i] ←', 'number', '0', {
    oldMatchIndex: 'number',
    lastLogIndex: 'number',
    commitIndex: 'number',
    nextIndex: 'number',
    ledBefore: 'number',
  }),
  /** The last entry that a leader keeps after it steps down. */
  'log-after-leading': defineFigure2Line(
    'a leader that steps down keeps its log up to',
    'number',
    'lastLogIndex',
    { lastLogIndex: 'number', commitIndex: 'number' },
  ),

  // The disk

  'disk-term': defineFigure2Line('after a crash: currentTerm ←', 'number', 'currentTerm', {
    currentTerm: 'number',
  }),
  'disk-vote': defineFigure2Line('after a crash: votedFor ←', 'node', 'votedFor', {
    votedFor: 'node',
  }),
  /** The last entry on disk. */
  'disk-log': defineFigure2Line('after a crash: keep the log up to', 'number', 'lastLogIndex', {
    lastLogIndex: 'number',
    commitIndex: 'number',
  }),

  ...CAPABILITY_EDITABLE_LINES,
} as const satisfies Record<string, EditableLine<ExpressionType>>;

export type EditableLineName = keyof typeof EDITABLE_LINES;

/**
 * Returns the variables that a line can use. Adds `n`, the number of servers, unless the line defines its own `n` to
 * count voters.
 */
export function variablesOfEditableLine(name: EditableLineName): ExpressionScope {
  const { scope } = EDITABLE_LINES[name];
  return scope.some(([word]) => word === 'n') ? scope : [...scope, ['n', 'number']];
}

/** The text of each edited line, keyed by the line's name. */
export type LineEdits = Readonly<Partial<Record<EditableLineName, string>>>;

/**
 * Returns the capabilities that the edited lines need. If two are incompatible, only the first is kept. If a line works
 * with either of two capabilities, the enabled capability is preferred.
 */
export function capabilitiesNeededByEdits(
  edits: LineEdits,
  enabled: readonly CapabilityName[] = [],
): readonly CapabilityName[] {
  const names = [
    ...new Set(
      Object.keys(edits).flatMap((name) => {
        const { needs, alsoUsedBy } = EDITABLE_LINES[name as EditableLineName];
        return alsoUsedBy !== undefined && enabled.includes(alsoUsedBy) ? [alsoUsedBy] : needs;
      }),
    ),
  ];
  return names.filter((name, i) =>
    names.slice(0, i).every((other) => areCapabilitiesCompatible([name, other])),
  );
}
