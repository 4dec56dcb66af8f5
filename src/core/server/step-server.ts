import type { Log } from '../raft/log.js';
import type { StepClockAndTimeouts, RaftInput } from '../raft/messages.js';
import type { NodeId, RaftNode } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';
import { step } from '../raft/step.js';
import { applyCommittedEntries, type ServerStepDraft } from './apply-entries.js';
import { needsOwnReplay } from './replay-rules.js';
import { stateMachineStateAt } from './state-machine-at-index.js';
import type { ResolvedRead, StepResult } from '../raft/step-context.js';
import { buildReadReply, chooseReadMode } from './read-modes.js';
import {
  EMPTY_STATE_MACHINE_STATE,
  executeEntry,
  stateInSnapshot,
  toPlainState,
  type ReplicatedState,
} from './state-machine-state.js';
import type {
  ReplyToWaitingClient,
  ClientReply,
  ServerStepResult,
  RaftServer,
  ServerInput,
} from './raft-server.js';

type ClientInput = Extract<ServerInput, { kind: 'command' }>;

/** Processes one input on a running server. Like `step`, it is a pure function. */
export function stepServer(
  server: RaftServer,
  input: ServerInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): ServerStepResult {
  if (input.kind === 'command') return handleClientInput(server, input, time, rules);
  const nodeInput =
    input.kind === 'compact' ? buildCompactInput(server, input.index, rules) : input;
  return completeStep(server, step(server.node, nodeInput, time, rules), rules);
}

/**
 * True if a server has applied `threshold` entries since its last snapshot. The caller should then send it the
 * `compact` input.
 */
export function isSnapshotDue(
  { status, node: { log, lastApplied } }: RaftServer,
  threshold: number,
): boolean {
  return (
    status === 'up' && threshold > 0 && lastApplied - log.start >= threshold && log.has(lastApplied)
  );
}

function buildCompactInput(
  server: RaftServer,
  requestedIndex: number | undefined,
  rules: Rules,
): RaftInput {
  const { lastApplied } = server.node;
  const index = requestedIndex ?? lastApplied;
  const stateIndex = rules.snapshotStateAt(index, lastApplied);
  const state = stateIndex >= lastApplied ? server : replayUpTo(stateIndex, server.node, rules);
  const { sessions } = rules.snapshotHasSessions(index, lastApplied)
    ? state
    : EMPTY_STATE_MACHINE_STATE;
  return { kind: 'compact', index, data: toPlainState({ machine: state.machine, sessions }) };
}

/** Returns the state that a node reaches if it replays its log up to an index now. */
function replayUpTo(index: number, { log, leadership }: RaftNode, rules: Rules): ReplicatedState {
  if (!needsOwnReplay(rules, log)) return stateMachineStateAt(log, index);
  let state = stateInSnapshot(log.snapshot);
  for (let i = log.start + 1; i <= index; i++)
    state = executeEntry(state, log.at(i), i, rules, leadership !== null);
  return state;
}

/** Adds to a node's step its effects on the state machine and on the clients. */
function completeStep(
  server: RaftServer,
  nodeStep: StepResult,
  rules: Rules,
  client?: ClientInput,
): ServerStepResult {
  const { node, sends, reply, facts, reads } = nodeStep;
  // An unchanged server stays the same object. Taking a command or applying an entry always changes the node.
  const { id, status, machine, sessions, waiting, panic } = server;
  const next =
    node === server.node ? server : { id, status, node, machine, sessions, waiting, panic };
  const result: ServerStepDraft = { server: next, sends, reply, answers: [], forward: null, facts };
  if (client !== undefined) routeClientCommand(result, client, server.node.log);
  // If handling a request changed the snapshot, the node has installed the leader's snapshot.
  if (reply !== null && node.log.snapshot !== server.node.log.snapshot) {
    Object.assign(result.server, stateInSnapshot(node.log.snapshot));
    failWaitingClients(result, node.log.start);
  } else if (node.lastApplied !== server.node.lastApplied) {
    applyCommittedEntries(result, server.node.lastApplied, rules);
  }
  if (reads.length > 0) replyToReads(result, reads);
  const isFollowerWithClients = waiting.length > 0 && node.leadership === null;
  if (isFollowerWithClients && facts.some(({ kind }) => kind === 'stepped-down'))
    failWaitingClients(result, Infinity);
  return result;
}

function handleClientInput(
  server: RaftServer,
  input: ClientInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): ServerStepResult {
  const { call, command } = input;
  const by = chooseReadMode(command, input.read, rules);
  if (by === 'log')
    return completeStep(server, step(server.node, input, time, rules), rules, input);
  if (by === 'local') {
    const { id: node, lastApplied } = server.node;
    const body = buildReadReply(server.node, server.machine, command, lastApplied);
    const fact = { kind: 'read-locally', rule: 'read-index', node, command, lastApplied } as const;
    const answers = [{ call, status: 200, body } as const];
    return { server, sends: [], reply: null, answers, forward: null, facts: [fact] };
  }
  const read = { kind: 'read', call, command, by } as const;
  return completeStep(server, step(server.node, read, time, rules), rules, input);
}

/**
 * Decides what happens to a client's call. A leader keeps the call waiting until its entry is applied. A follower
 * forwards the call, or fails it at once if no leader is known.
 */
function routeClientCommand(result: ServerStepDraft, input: ClientInput, oldLog: Log): void {
  const { call, forwarded } = input;
  const { server } = result;
  const { log, currentTerm: term, leadership, leaderId: leader } = server.node;
  if (log !== oldLog) {
    server.waiting = [...server.waiting, { call, index: oldLog.length + 1, term }];
  } else if (leadership !== null) {
    // The leader appended nothing: either it queued a read, or it rejected the command during a leadership transfer.
    const successor = leadership.beyond?.transfer?.to;
    if (result.facts.some(({ kind }) => kind === 'not-leader') && successor !== undefined) {
      const body: ClientReply = { error: 'transferring', leader: successor };
      result.answers = [{ call, status: 503, body }];
    }
  } else if (leader !== null && !forwarded) {
    const { kind: _kind, forwarded: _forwarded, ...request } = input;
    result.forward = { ...request, to: leader };
  } else result.answers = [{ call, status: 503, body: notLeaderError(leader) }];
}

const notLeaderError = (leader: NodeId | null): ClientReply =>
  leader === null ? { error: 'no-leader' } : { error: 'not-leader', leader };

/** Replies to the reads that the leader has confirmed, and to those that it can no longer confirm. */
function replyToReads(result: ServerStepDraft, reads: readonly ResolvedRead[]): void {
  const { node, machine } = result.server;
  const answers = reads.map(({ call, command, readIndex }): ReplyToWaitingClient =>
    readIndex === null
      ? { call, status: 503, body: notLeaderError(node.leaderId) }
      : { call, status: 200, body: buildReadReply(node, machine, command, readIndex) },
  );
  result.answers = [...result.answers, ...answers];
}

/**
 * Replies `outcome-unknown` to every client that is waiting for an entry at or before index `upTo` (dissertation §6.2).
 */
function failWaitingClients(result: ServerStepDraft, upTo: number): void {
  const { server } = result;
  const body = { error: 'outcome-unknown' } as const;
  const failures = server.waiting
    .filter(({ index }) => index <= upTo)
    .map(({ call }): ReplyToWaitingClient => ({ call, status: 503, body }));
  result.answers = [...result.answers, ...failures];
  server.waiting = server.waiting.filter(({ index }) => index > upTo);
}
