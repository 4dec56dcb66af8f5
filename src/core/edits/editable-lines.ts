import { defineFigure2Line, type EditableLine } from './define-editable-line.js';
import { CAPABILITY_EDITABLE_LINES } from './capability-editable-lines.js';
import type { ExpressionScope } from './compile-expression.js';
import type { ExpressionType } from './expression-types.js';
import { HANDLER_VARIABLES, type LineVariable } from './handler-variables.js';

const logScope = { log: 'log', lastLogIndex: 'number' } as const;
const storeScope = { i: 'number', lastNewIndex: 'number', new: 'log', ...logScope } as const;
const crashScope = {
  currentTerm: 'number',
  votedFor: 'node',
  lastLogIndex: 'number',
  commitIndex: 'number',
} as const;
const termScope = { term: 'number', currentTerm: 'number' } as const;

/**
 * Every decision of Figure 2 as an expression. `compile-rules.ts` turns the expressions into rules. Never rename a key,
 * because links and files contain the keys.
 */
export const EDITABLE_LINES = {
  // Elections

  /** The votes, or copies of an entry, that a cluster of n servers needs. */
  majority: defineFigure2Line('votes or copies needed:', 'number', '⌊n / 2⌋ + 1', {
    own: { n: 'number' },
  }),
  'election-term': defineFigure2Line('currentTerm ←', 'number', 'currentTerm + 1', {
    own: { currentTerm: 'number' },
  }),
  vote: defineFigure2Line(
    'grant the vote if',
    'boolean',
    'votedFor = null or votedFor = candidateId',
    { handler: 'request-vote', usual: ['votedFor', 'candidateId'] },
  ),
  'up-to-date': defineFigure2Line(
    'grant the vote only if',
    'boolean',
    '(lastLogTerm, lastLogIndex) ≥ (myLastTerm, myLastIndex)',
    {
      handler: 'request-vote',
      usual: [
        'lastLogTerm',
        'lastLogIndex',
        'myLastTerm',
        'myLastIndex',
        'term',
        'currentTerm',
        'commitIndex',
      ],
    },
  ),
  'count-vote': defineFigure2Line('count the vote if', 'boolean', 'voter ∉ votes', {
    handler: 'vote-reply',
    usual: ['voter', 'votes'],
  }),
  'vote-reply': defineFigure2Line(
    'use a reply to RequestVote if',
    'boolean',
    'requestTerm = currentTerm',
    { handler: 'vote-reply', usual: ['requestTerm', 'currentTerm', 'term'] },
  ),
  /** The vote of a candidate after it has recognised the leader of its term. */
  'vote-after-yielding': defineFigure2Line(
    'a candidate that follows: votedFor ←',
    'node',
    'votedFor',
    { own: { votedFor: 'node' } },
  ),

  // Terms

  stale: defineFigure2Line('reject the request if', 'boolean', 'term < currentTerm', {
    own: termScope,
  }),
  'newer-request': defineFigure2Line(
    'on a request, adopt its term if',
    'boolean',
    'term > currentTerm',
    { own: termScope },
  ),
  'newer-reply': defineFigure2Line(
    'on a reply, adopt its term if',
    'boolean',
    'term > currentTerm',
    { own: termScope },
  ),

  // Timers

  'vote-resets-timer': defineFigure2Line('reset election timer if', 'boolean', 'voteGranted', {
    own: { voteGranted: 'boolean' },
    handler: 'request-vote',
  }),
  'append-resets-timer': defineFigure2Line(
    'after adopting a higher term, reset election timer if',
    'boolean',
    'term ≥ currentTerm',
    { handler: 'append-entries', usual: ['term', 'currentTerm', 'entries'] },
  ),
  'election-timeout': defineFigure2Line('election timeout ←', 'number', 'random', {
    own: { random: 'number', heartbeatInterval: 'number' },
  }),
  'heartbeat-interval': defineFigure2Line('heartbeat interval ←', 'number', 'heartbeatInterval', {
    own: { heartbeatInterval: 'number', electionTimeout: 'number' },
  }),
  /** True if a new leader starts a timer of its own, instead of going on with the election timer. */
  'leader-timer': defineFigure2Line('a new leader starts a new timer:', 'boolean', 'true', {
    handler: 'elected',
  }),

  // The log of a follower

  /** True if a request must pass the consistency check. */
  checked: defineFigure2Line('check the previous entry if', 'boolean', 'true', {
    handler: 'append-entries',
    usual: ['entries'],
  }),
  'log-matches': defineFigure2Line(
    'accept the entries if',
    'boolean',
    'prevLogIndex ≤ lastLogIndex and log[prevLogIndex].term = prevLogTerm',
    {
      own: { prevLogIndex: 'number', prevLogTerm: 'number', ...logScope },
      handler: 'append-entries',
    },
  ),
  /** Evaluated for each entry `i` after prevLogIndex. The first one that conflicts is deleted. */
  conflict: defineFigure2Line(
    'entry i conflicts if',
    'boolean',
    'i ≤ lastNewIndex and log[i].term ≠ new[i].term',
    { own: storeScope, handler: 'append-entries' },
  ),
  /** The last entry that is deleted together with a conflicting one. */
  'delete-to': defineFigure2Line('delete from i to', 'number', 'lastLogIndex', {
    own: storeScope,
    handler: 'append-entries',
  }),
  /** Decides whether to append the request's entry at index `i`. */
  append: defineFigure2Line('append new entry i if', 'boolean', 'i > lastLogIndex', {
    own: storeScope,
    handler: 'append-entries',
  }),
  'follower-commit': defineFigure2Line(
    'commitIndex ←',
    'number',
    'max(commitIndex, min(leaderCommit, prevLogIndex + |entries|))',
    {
      handler: 'append-entries',
      usual: ['commitIndex', 'leaderCommit', 'prevLogIndex', 'entries', 'lastLogIndex'],
    },
  ),

  // Replication

  'match-index': defineFigure2Line('raise matchIndex to', 'number', 'prevLogIndex + |entries|', {
    handler: 'append-reply',
    usual: ['prevLogIndex', 'entries', 'lastLogIndex', 'nextIndex', 'matchIndex'],
  }),
  success: defineFigure2Line('treat as success if', 'boolean', 'success', {
    handler: 'append-reply',
    usual: ['success', 'term', 'currentTerm'],
  }),
  'append-reply': defineFigure2Line(
    'use a reply to AppendEntries if',
    'boolean',
    'requestTerm = currentTerm',
    { handler: 'append-reply', usual: ['requestTerm', 'currentTerm', 'term'] },
  ),
  'next-index': defineFigure2Line(
    'after a rejection without a hint: nextIndex ←',
    'number',
    'nextIndex - 1',
    { own: { nextIndex: 'number' }, handler: 'append-reply', usual: ['lastLogIndex'] },
  ),
  'tells-length': defineFigure2Line(
    'when the log is too short, report its length if',
    'boolean',
    'false',
    { handler: 'append-entries' },
  ),
  /** The number of missing entries that a heartbeat carries. */
  'heartbeat-entries': defineFigure2Line('entries in a heartbeat:', 'number', 'missing', {
    own: { missing: 'number' },
  }),
  /** Decides whether the leader commits index `N`. Each index above commitIndex is tried, the highest first. */
  commit: defineFigure2Line(
    'commit the highest N with',
    'boolean',
    'count(matchIndex[i] ≥ N) ≥ majority and log[N].term = currentTerm',
    {
      own: {
        matchIndex: 'indexes',
        N: 'number',
        majority: 'number',
        log: 'log',
        currentTerm: 'number',
        commitIndex: 'number',
        n: 'number',
      },
    },
  ),
  /** The matchIndex that a new leader begins with. */
  'first-match': defineFigure2Line('when elected: matchIndex[i] ←', 'number', '0', {
    own: {
      oldMatchIndex: 'number',
      lastLogIndex: 'number',
      commitIndex: 'number',
      nextIndex: 'number',
      ledBefore: 'number',
    },
    handler: 'elected',
  }),
  /** The last entry that a leader keeps after it steps down. */
  'log-after-leading': defineFigure2Line(
    'a leader that steps down keeps its log up to',
    'number',
    'lastLogIndex',
    { own: { lastLogIndex: 'number', commitIndex: 'number' } },
  ),

  // The disk

  'disk-term': defineFigure2Line('after a crash: currentTerm ←', 'number', 'currentTerm', {
    own: crashScope,
  }),
  'disk-vote': defineFigure2Line('after a crash: votedFor ←', 'node', 'votedFor', {
    own: crashScope,
  }),
  /** The last entry on disk. */
  'disk-log': defineFigure2Line('after a crash: keep the log up to', 'number', 'lastLogIndex', {
    own: crashScope,
  }),

  ...CAPABILITY_EDITABLE_LINES,
} as const;

export type EditableLineName = keyof typeof EDITABLE_LINES;

const CLUSTER_SIZE: LineVariable = {
  name: 'n',
  type: 'number',
  read: ({ clusterSize }) => clusterSize,
};

/** Returns a line's own variables, those of its handler, and `n`, unless the line has its own `n` to count voters. */
export function lineVariablesOf(line: EditableLineName): readonly LineVariable[] {
  const { own = {}, handler, usual = [] }: EditableLine<ExpressionType> = EDITABLE_LINES[line];
  const all = [
    ...Object.entries(own).map(([name, type]): LineVariable => ({
      name,
      type,
      read: (call) => call.own[name],
    })),
    ...(handler === undefined ? [] : HANDLER_VARIABLES[handler]),
    CLUSTER_SIZE,
  ];
  // The page offers the variables in this order.
  const names = new Set([...Object.keys(own), ...usual, ...all.map(({ name }) => name)]);
  return [...names].map((name) => all.find((one) => one.name === name)!);
}

export const variablesOfEditableLine = (line: EditableLineName): ExpressionScope =>
  lineVariablesOf(line).map(({ name, type }) => [name, type]);

/** The text of each edited line, keyed by the line's name. */
export type LineEdits = Readonly<Partial<Record<EditableLineName, string>>>;
