import type { FactOfKind } from '../../src/core/simulation/facts.js';
import type { RaftFact } from '../../src/core/raft/facts.js';
import type {
  AppendEntries,
  AppendEntriesReply,
  StepClockAndTimeouts,
  RaftInput,
  RequestVote,
  RequestVoteReply,
} from '../../src/core/raft/messages.js';
import { createEmptyNode, type Entry, type RaftNode } from '../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../src/core/raft/rules.js';
import { Log } from '../../src/core/raft/log.js';
import { step } from '../../src/core/raft/step.js';
import type { StepResult } from '../../src/core/raft/step-context.js';

/** Default time of the steps in these tests. */
export const AT: StepClockAndTimeouts = { now: 1000, electionTimeout: 200, heartbeatInterval: 50 };

/** The election timer that every node has had since before the step. */
export const OLD_TIMER = { deadline: 1100, duration: 150 };

/** The election timer of a node that has reset it in a step at `AT`. */
export const FRESH_TIMER = { deadline: 1200, duration: 200 };

/** A unique entry for an index and a term, so that logs built here satisfy Log Matching. */
export function entryAt(index: number, term: number): Entry {
  return { term, command: `SET x = ${index}.${term}` };
}

/** The entries from index `first` on, one for each term. */
export function entriesFrom(first: number, ...terms: readonly number[]): readonly Entry[] {
  return terms.map((term, i) => entryAt(first + i, term));
}

/** `logOf(1, 1, 4)`: a log by its terms, as in the paper. */
export function logOf(...terms: readonly number[]): Log {
  return Log.of(entriesFrom(1, ...terms));
}

export function termsOf(log: Log): readonly number[] {
  return Array.from(log, ({ term }) => term);
}

/** S1 as a follower in a cluster of three, with changes for a test. */
export function nodeWith(changes: Partial<RaftNode> = {}): RaftNode {
  return { ...createEmptyNode('S1', ['S2', 'S3']), electionTimer: OLD_TIMER, ...changes };
}

/** S1 as a candidate with only its own vote. */
export function candidateWith(changes: Partial<RaftNode> = {}): RaftNode {
  return nodeWith({
    currentTerm: 1,
    votedFor: 'S1',
    candidacy: {
      term: changes.currentTerm ?? 1,
      granted: ['S1'],
      refused: [],
      retryTimer: { deadline: 1050, duration: 50 },
    },
    ...changes,
  });
}

/** S1 as a new leader that does not know its followers' logs, apart from `progress`. */
export function leaderWith(
  changes: Partial<RaftNode> = {},
  progress: {
    readonly next?: Record<string, number>;
    readonly match?: Record<string, number>;
  } = {},
): RaftNode {
  const node = nodeWith({ currentTerm: 1, votedFor: 'S1', ...changes });
  const each = (value: number) => Object.fromEntries(node.peers.map((peer) => [peer, value]));
  return {
    ...node,
    leaderId: 'S1',
    electionTimer: null,
    leadership: {
      nextIndex: { ...each(node.log.length + 1), ...progress.next },
      matchIndex: { ...each(0), ...progress.match },
      heartbeatTimer: { deadline: 1010, duration: 50 },
      sent: {},
      beyond: null,
    },
  };
}

/** By default at `AT` and with correct rules. */
export function stepNode(
  node: RaftNode,
  input: RaftInput,
  {
    at = AT,
    rules = FIGURE_2_RULES,
  }: { readonly at?: StepClockAndTimeouts; readonly rules?: Rules } = {},
): StepResult {
  return step(node, input, at, rules);
}

/** The fact of this kind; undefined if the step reported none. */
export function findFact<K extends RaftFact['kind']>(
  result: StepResult,
  kind: K,
): FactOfKind<K> | undefined {
  return result.facts.find((fact): fact is FactOfKind<K> => fact.kind === kind);
}

// Inputs

/** A RequestVote from S2 in term 1 with an empty log, with changes for a test. */
function voteRequest(changes: Partial<RequestVote> = {}): RequestVote {
  return { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0, ...changes };
}

/** A heartbeat from S2 in term 1 with an empty log, with changes for a test. */
export function appendRequest(changes: Partial<AppendEntries> = {}): AppendEntries {
  const heartbeat = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { term: 1, leaderId: 'S2', ...heartbeat, ...changes };
}

export function requestVote(changes: Partial<RequestVote> = {}): RaftInput & { kind: 'request' } {
  return { kind: 'request', path: '/request_vote', body: voteRequest(changes) };
}

export function appendEntries(
  changes: Partial<AppendEntries> = {},
): RaftInput & { kind: 'request' } {
  return { kind: 'request', path: '/append_entries', body: appendRequest(changes) };
}

/** A reply to S1's RequestVote. */
export function voteReply(
  from: string,
  body: RequestVoteReply,
  requestChanges: Partial<RequestVote> = {},
): RaftInput & { kind: 'reply' } {
  const request = voteRequest({ candidateId: 'S1', term: body.term, ...requestChanges });
  return { kind: 'reply', from, path: '/request_vote', request, sentAt: AT.now, body };
}

/** A reply to S1's AppendEntries. */
export function appendReply(
  from: string,
  body: Pick<AppendEntriesReply, 'term' | 'success'>,
  requestChanges: Partial<AppendEntries> = {},
  sentAt = AT.now,
): RaftInput & { kind: 'reply' } {
  const request = appendRequest({ leaderId: 'S1', term: body.term, ...requestChanges });
  const matchIndex = body.success ? request.prevLogIndex + request.entries.length : 0;
  const reply = { ...body, matchIndex };
  return { kind: 'reply', from, path: '/append_entries', request, sentAt, body: reply };
}

export const DEADLINE: RaftInput = { kind: 'deadline' };

export function commandInput(command = 'SET x = 1'): RaftInput {
  return { kind: 'command', command };
}
