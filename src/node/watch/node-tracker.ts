import { randomBytes } from 'node:crypto';
import type { RaftFact } from '../../core/raft/facts.js';
import { Log } from '../../core/raft/log.js';
import type { VoteOrAppendRequest } from '../../core/raft/messages.js';
import {
  createEmptyNode,
  keepPersistentState,
  resetToEmptyNode,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import type {
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { NodeEventBuffer } from '../http/event-buffer.js';
import { encodeFullStateEvent } from '../http/event-encoding.js';
import { statusOf, type ActiveFaults } from '../http/fault-injector.js';
import type { EventPublisher } from '../http/node-routes-backend.js';
import { MemberStepBuffer, type UnpublishedMemberStep } from '../observed/step-buffer.js';
import {
  inferStateAfterReplyReceived,
  inferStateAfterReplySent,
  inferStateAfterRequestSent,
  type AnsweredRequest,
  type InferredStateAndFacts,
} from './infer-state.js';

/**
 * A random ID for this run of the command. The page aligns clocks per ID, so all nodes share it to keep their events in
 * order.
 */
const BOOT = randomBytes(3).toString('hex');

/** A placeholder timer, which the page hides because its duration is 0. */
const UNKNOWN_TIMER = { deadline: 0, duration: 0 };

/** Keeps the inferred state of one of the user's nodes, and reports its changes as steps. */
export class InferredNodeTracker implements EventPublisher {
  readonly boot = BOOT;
  readonly #steps = new MemberStepBuffer(this.boot, () => this.server);
  readonly #knownLogs: () => readonly Log[];
  #node: RaftNode;
  #exchangeCount = 0;
  #logBeforeCrash = Log.empty;
  #faults: ActiveFaults = { paused: false, cut: [], down: false };

  /** `knownLogs` returns the `logs` of all nodes. */
  constructor(id: NodeId, peers: readonly NodeId[], knownLogs: () => readonly Log[]) {
    this.#node = createEmptyNode(id, peers);
    this.#knownLogs = knownLogs;
    this.recordInput({ kind: 'start' });
  }

  get id(): NodeId {
    return this.#node.id;
  }

  get eventBuffer(): NodeEventBuffer {
    return this.#steps.eventBuffer;
  }

  get faults(): ActiveFaults {
    return this.#faults;
  }

  get logs(): readonly Log[] {
    return [this.#node.log, this.#logBeforeCrash];
  }

  get server(): RaftServer {
    const { id, log, lastApplied, candidacy, leadership } = this.#node;
    const status = statusOf(this.#faults);
    const node = {
      ...this.#node,
      electionTimer: status === 'down' || leadership ? null : UNKNOWN_TIMER,
      candidacy: candidacy && { ...candidacy, retryTimer: UNKNOWN_TIMER },
      leadership: leadership && { ...leadership, heartbeatTimer: UNKNOWN_TIMER },
      leaderHeardAt: null,
    };
    return { id, status, node, ...stateMachineStateAt(log, lastApplied), waiting: [], panic: null };
  }

  newExchangeId(): string {
    return `${this.id}-${this.boot}-${++this.#exchangeCount}`;
  }

  fullStateEvent(): NodeStepEvent {
    this.#steps.flush();
    return encodeFullStateEvent(this);
  }

  /**
   * Records a request that the node sent. Requests of one kind that are sent together to different peers form one step.
   */
  recordSentRequest(exchange: string, to: NodeId, request: VoteOrAppendRequest): void {
    const { path, body } = request;
    const { node, facts } = inferStateAfterRequestSent(this.#node, to, request, this.#knownLogs());
    const sent = { exchange, to, ...request };
    const { latest } = this.#steps;
    const isNothingNew = facts.length === 0 && node.log === this.#node.log;
    if (isNothingNew && latest !== undefined && canJoin(latest, sent)) {
      this.#node = node;
      latest.sends.push(sent);
      return;
    }
    const isHeartbeat = path === '/append_entries' && body.entries.length === 0;
    const heartbeat: readonly RaftFact[] = isHeartbeat
      ? [{ kind: 'heartbeat-sent', rule: 'leaders-1', node: node.id, term: body.term }]
      : [];
    const inference = { node, facts: facts.length > 0 ? facts : heartbeat };
    this.#record({ kind: 'deadline' }, inference).sends.push(sent);
  }

  recordSentReply(exchange: string, answered: AnsweredRequest): void {
    const { peer: from, request, reply } = answered;
    this.#record(
      { kind: 'request', exchange, from, ...request },
      inferStateAfterReplySent(this.#node, answered, this.#knownLogs()),
    ).answers.push({ exchange, status: 200, body: reply });
  }

  recordReceivedReply(exchange: string, answered: AnsweredRequest): void {
    this.#record(
      { kind: 'reply', exchange, from: answered.peer, status: 200, body: answered.reply },
      inferStateAfterReplyReceived(this.#node, answered),
    );
  }

  /** Records an input that does not change the Raft state, such as a fault or a client's command. */
  recordInput(
    input: NodeStepEventInput,
    faults: Partial<ActiveFaults> = {},
  ): UnpublishedMemberStep {
    return this.#record(input, { node: this.#node, facts: [] }, faults);
  }

  /**
   * Records that the node's process has exited. `isDurable` says whether to keep its term, vote and log. If that
   * setting is wrong, the node's messages correct the inferred state after a restart.
   */
  recordExit(wasKilled: boolean, isDurable: boolean): void {
    this.#logBeforeCrash = this.#node.log;
    const node = isDurable ? keepPersistentState(this.#node) : resetToEmptyNode(this.#node);
    this.#record(
      wasKilled ? { kind: 'fault', fault: 'stop', peer: null } : { kind: 'deadline' },
      { node, facts: [] },
      { down: true, paused: false },
    );
  }

  #record(
    input: NodeStepEventInput,
    { node, facts }: InferredStateAndFacts,
    faults: Partial<ActiveFaults> = {},
  ): UnpublishedMemberStep {
    this.#steps.finish();
    // If the log was rewritten, compare it with an empty log so that the event contains all entries. The usual
    // comparison by term would miss an inferred entry whose command changed.
    const before = node.log.extends(this.#node.log)
      ? this.#node
      : { ...this.#node, log: Log.empty };
    this.#node = node;
    this.#faults = { ...this.#faults, ...faults };
    const step = { at: epochNowMs(), input, facts, before, commitIndex: node.commitIndex };
    return this.#steps.begin({ ...step, faults: this.#faults, followers: [] });
  }
}

/**
 * Returns true if a request can be added to a step. The step must be unfinished, must have sent the same kind of
 * request, and must have sent nothing to this peer yet.
 */
function canJoin(
  { after, sends }: UnpublishedMemberStep,
  { to, path }: NodeStepEventRequest,
): boolean {
  const hasSameKind = sends.some((sent) => sent.path === path);
  return after === null && hasSameKind && sends.every((sent) => sent.to !== to);
}
