import { areCapabilitiesCompatible, type CapabilityName } from '../raft/capabilities.js';
import { defineFigure2Line, type EditableLine } from './define-editable-line.js';
import { CAPABILITY_EDITABLE_LINES } from './capability-editable-lines.js';
import type { ExpressionScope } from './compile-expression.js';
import type { ExpressionType } from './expression-types.js';
import { HANDLER_VARIABLES, type HandlerVariable } from './handler-variables.js';
import { usesVariable } from './uses-variable.js';

const logScope = { log: 'log', lastLogIndex: 'number' } as const;
const storeScope = { i: 'number', lastNewIndex: 'number', new: 'log', ...logScope } as const;
const crashScope = {
  currentTerm: 'number',
  votedFor: 'node',
  lastLogIndex: 'number',
  commitIndex: 'number',
} as const;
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
    { handler: 'request-vote' },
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
    { handler: 'request-vote', addedIn: { 6: ['term', 'currentTerm', 'commitIndex'] } },
  ),
  'count-vote': defineFigure2Line(
    'count the vote if',
    'boolean',
    'voter ∉ votes',
    { voter: 'node', votes: 'nodes' },
    { handler: 'vote-reply' },
  ),
  'vote-reply': defineFigure2Line(
    'use a reply to RequestVote if',
    'boolean',
    'requestTerm = currentTerm',
    replyScope,
    { handler: 'vote-reply', addedIn: { 6: ['term'] } },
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

  'vote-resets-timer': defineFigure2Line(
    'reset election timer if',
    'boolean',
    'voteGranted',
    { voteGranted: 'boolean' },
    { handler: 'request-vote' },
  ),
  'append-resets-timer': defineFigure2Line(
    'after adopting a higher term, reset election timer if',
    'boolean',
    'term ≥ currentTerm',
    { ...termScope, entries: 'entries' },
    { handler: 'append-entries' },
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
  'leader-timer': defineFigure2Line(
    'a new leader starts a new timer:',
    'boolean',
    'true',
    {},
    { handler: 'elected' },
  ),

  // The log of a follower

  /** True if a request must pass the consistency check. */
  checked: defineFigure2Line(
    'check the previous entry if',
    'boolean',
    'true',
    { entries: 'entries' },
    { handler: 'append-entries' },
  ),
  'log-matches': defineFigure2Line(
    'accept the entries if',
    'boolean',
    'prevLogIndex ≤ lastLogIndex and log[prevLogIndex].term = prevLogTerm',
    { prevLogIndex: 'number', prevLogTerm: 'number', ...logScope },
    { handler: 'append-entries' },
  ),
  /** Evaluated for each entry `i` after prevLogIndex. The first one that conflicts is deleted. */
  conflict: defineFigure2Line(
    'entry i conflicts if',
    'boolean',
    'i ≤ lastNewIndex and log[i].term ≠ new[i].term',
    storeScope,
    { handler: 'append-entries' },
  ),
  /** The last entry that is deleted together with a conflicting one. */
  'delete-to': defineFigure2Line('delete from i to', 'number', 'lastLogIndex', storeScope, {
    handler: 'append-entries',
    addedIn: { 7: ['lastNewIndex', 'new', 'log'] },
  }),
  /** Decides whether to append the request's entry at index `i`. */
  append: defineFigure2Line('append new entry i if', 'boolean', 'i > lastLogIndex', storeScope, {
    handler: 'append-entries',
    addedIn: { 7: ['lastNewIndex', 'new', 'log'] },
  }),
  'follower-commit': defineFigure2Line(
    'commitIndex ←',
    'number',
    'max(commitIndex, min(leaderCommit, prevLogIndex + |entries|))',
    { commitIndex: 'number', leaderCommit: 'number', ...requestScope, lastLogIndex: 'number' },
    { handler: 'append-entries' },
  ),

  // Replication

  'match-index': defineFigure2Line(
    'raise matchIndex to',
    'number',
    'prevLogIndex + |entries|',
    { ...requestScope, lastLogIndex: 'number', nextIndex: 'number', matchIndex: 'number' },
    { handler: 'append-reply', addedIn: { 6: ['nextIndex', 'matchIndex'] } },
  ),
  success: defineFigure2Line(
    'treat as success if',
    'boolean',
    'success',
    { success: 'boolean', ...termScope },
    { handler: 'append-reply', addedIn: { 6: ['term', 'currentTerm'] } },
  ),
  'append-reply': defineFigure2Line(
    'use a reply to AppendEntries if',
    'boolean',
    'requestTerm = currentTerm',
    replyScope,
    { handler: 'append-reply', addedIn: { 6: ['term'] } },
  ),
  'next-index': defineFigure2Line(
    'after a rejection without a hint: nextIndex ←',
    'number',
    'nextIndex - 1',
    { nextIndex: 'number', lastLogIndex: 'number' },
    { handler: 'append-reply' },
  ),
  'tells-length': defineFigure2Line(
    'when the log is too short, report its length if',
    'boolean',
    'false',
    {},
    { handler: 'append-entries' },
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
  'first-match': defineFigure2Line(
    'when elected: matchIndex[i] ←',
    'number',
    '0',
    {
      oldMatchIndex: 'number',
      lastLogIndex: 'number',
      commitIndex: 'number',
      nextIndex: 'number',
      ledBefore: 'number',
    },
    { handler: 'elected', addedIn: { 7: ['ledBefore'] } },
  ),
  /** The last entry that a leader keeps after it steps down. */
  'log-after-leading': defineFigure2Line(
    'a leader that steps down keeps its log up to',
    'number',
    'lastLogIndex',
    { lastLogIndex: 'number', commitIndex: 'number' },
  ),

  // The disk

  'disk-term': defineFigure2Line(
    'after a crash: currentTerm ←',
    'number',
    'currentTerm',
    crashScope,
    { addedIn: { 7: ['votedFor', 'lastLogIndex', 'commitIndex'] } },
  ),
  'disk-vote': defineFigure2Line('after a crash: votedFor ←', 'node', 'votedFor', crashScope, {
    addedIn: { 7: ['currentTerm', 'lastLogIndex', 'commitIndex'] },
  }),
  /** The last entry on disk. */
  'disk-log': defineFigure2Line(
    'after a crash: keep the log up to',
    'number',
    'lastLogIndex',
    crashScope,
    { addedIn: { 7: ['currentTerm', 'votedFor'] } },
  ),

  ...CAPABILITY_EDITABLE_LINES,
} as const satisfies Record<string, EditableLine<ExpressionType>>;

export type EditableLineName = keyof typeof EDITABLE_LINES;

/** Returns the variables of a line's handler that the line's rule does not pass to it. */
export function sharedVariablesOf(name: EditableLineName): readonly HandlerVariable[] {
  const { scope, handler } = EDITABLE_LINES[name];
  if (handler === undefined) return [];
  return HANDLER_VARIABLES[handler].filter((shared) => scope.every(([own]) => own !== shared.name));
}

/**
 * Returns the variables that a line can use. Adds `n`, the number of servers, unless the line defines its own `n` to
 * count voters.
 */
export function variablesOfEditableLine(name: EditableLineName): ExpressionScope {
  const shared = sharedVariablesOf(name).map((variable) => [variable.name, variable.type] as const);
  const scope = [...EDITABLE_LINES[name].scope, ...shared];
  return scope.some(([word]) => word === 'n') ? scope : [...scope, ['n', 'number']];
}

/** The text of each edited line, keyed by the line's name. */
export type LineEdits = Readonly<Partial<Record<EditableLineName, string>>>;

/** Returns the first file version that has all the variables of these edits, or 0 if their lines always had them. */
export function fileVersionOfVariables(edits: LineEdits): number {
  const used = (Object.entries(edits) as [EditableLineName, string][]).flatMap(([line, text]) => {
    const added = Object.entries(EDITABLE_LINES[line].addedIn ?? {}).flatMap(([version, names]) =>
      names.map((name) => ({ name, since: Number(version) })),
    );
    return [...added, ...sharedVariablesOf(line)].filter(({ name }) => usesVariable(text, name));
  });
  return Math.max(0, ...used.map(({ since }) => since));
}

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
