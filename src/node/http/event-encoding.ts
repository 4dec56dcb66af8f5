import type { RaftFact } from '../../core/raft/facts.js';
import type { Snapshot } from '../../core/raft/log.js';
import type { LeaderVolatileState, Log, RaftNode } from '../../core/raft/node.js';
import type {
  NodeStepEventReply,
  NodeStepEventState,
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { EMPTY_STATE_MACHINE_STATE } from '../../core/server/state-machine-state.js';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { NodeEventBuffer } from './event-buffer.js';
import type { ActiveFaults } from './fault-injector.js';

/** A step that waits for the driver's next flush, when it is known which of `sends` were sent. */
export interface UnflushedStep {
  readonly at: number;
  readonly input: NodeStepEventInput;
  readonly sends: NodeStepEventRequest[];
  readonly answers: NodeStepEventReply[];
  readonly facts: readonly RaftFact[];
  readonly before: RaftNode;
  readonly after: RaftServer;
  readonly faults: ActiveFaults;
}

export function encodeStepEvent(step: UnflushedStep, boot: string, seq: number): NodeStepEvent {
  const { at, input, sends, answers, facts, before, after, faults } = step;
  const from = commonLogPrefixLength(before.log, after.node.log) + 1;
  const state = encodeNodeState(after, from, faults, before.log.snapshot);
  return { seq, boot, node: after.id, at, input, sends, answers, facts, state };
}

interface PublishedNode {
  readonly boot: string;
  readonly eventBuffer: NodeEventBuffer;
  readonly server: RaftServer;
  readonly faults: ActiveFaults;
}

/** The whole state, for a reader that has missed earlier events. */
export function encodeFullStateEvent(
  { boot, eventBuffer, server, faults }: PublishedNode,
  input: NodeStepEventInput = { kind: 'snapshot' },
): NodeStepEvent {
  const [seq, at] = [eventBuffer.lastSeq, epochNowMs()];
  const state = encodeNodeState(server, 1, faults);
  return { seq, boot, node: server.id, at, input, sends: [], answers: [], facts: [], state };
}

/**
 * Encodes a node's state for an event. It includes the log entries from index `from` on, and the snapshot unless that
 * is `previousSnapshot`.
 */
export function encodeNodeState(
  { node, machine, sessions }: RaftServer,
  from: number,
  faults: ActiveFaults,
  previousSnapshot: Snapshot | null = null,
): NodeStepEventState {
  const { log, firstConfiguration } = node;
  const { length, start, snapshot } = log;
  return {
    currentTerm: node.currentTerm,
    votedFor: node.votedFor,
    log: {
      length,
      from: Math.max(from, start + 1),
      entries: log.slice(from),
      ...(snapshot && { start, ...(snapshot !== previousSnapshot && { snapshot }) }),
    },
    ...(firstConfiguration && { firstConfiguration }),
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    leaderId: node.leaderId,
    electionTimer: node.electionTimer,
    candidacy: node.candidacy,
    leadership: node.leadership && encodeLeadership(node.leadership),
    ...(node.leaderHeardAt !== null && { leaderHeardAt: node.leaderHeardAt }),
    // These getters copy the data only on demand, because most events are never sent.
    get machine() {
      return machine.toRecord();
    },
    get sessions() {
      return sessions === EMPTY_STATE_MACHINE_STATE.sessions ? undefined : sessions.toRecord();
    },
    ...faults,
  };
}

function encodeLeadership({ nextIndex, matchIndex, heartbeatTimer, beyond }: LeaderVolatileState) {
  return { nextIndex, matchIndex, heartbeatTimer, ...(beyond !== null && { beyond }) };
}

/**
 * Returns the length of two logs' common prefix. By Log Matching (§5.3), they are equal up to any index at which their
 * terms are equal.
 */
export function commonLogPrefixLength(before: Log, after: Log): number {
  if (before.start > after.start) return 0;
  let length = Math.min(before.length, after.length);
  while (length > after.start && before.at(length).term !== after.at(length).term) length--;
  return length;
}
