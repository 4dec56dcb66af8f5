import { randomBytes } from 'node:crypto';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { NodeEventBuffer } from '../http/event-buffer.js';
import { encodeFullStateEvent } from '../http/event-encoding.js';
import { statusOf, type ActiveFaults } from '../http/fault-injector.js';
import { EMPTY_CONFIGURATION } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { Log } from '../../core/raft/log.js';
import {
  resetToEmptyNode,
  createEmptyNode,
  roleOf,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import type {
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import type { TraceNodeState } from '../../external/traces/trace.js';
import {
  MemberStepBuffer,
  lastSentEntryIndex,
  type UnpublishedMemberStep,
} from '../observed/step-buffer.js';
import type { EtcdMemberDiskReader } from './member-disk-reader.js';
import { replayMemberStep, type ObservedMemberStep } from '../observed/replay-member-step.js';
import { EtcdTimerEstimator, type EtcdTimerSettings } from './timer-estimator.js';

/** Number of heartbeat intervals after which a leader considers a silent follower unreachable. */
const MAX_SILENT_HEARTBEATS = 3;

const TIMER_INPUT = { kind: 'deadline' } as const;

/** Tracks one member's state, and reports its changes as the steps of a Raft node. */
export class EtcdMemberTracker {
  readonly id: NodeId;
  readonly disk: EtcdMemberDiskReader;
  readonly timers: EtcdTimerEstimator;
  /**
   * A random ID for this run of Raftarium. It does not change when the member restarts, so the event stream continues.
   */
  readonly boot = randomBytes(3).toString('hex');
  #node: RaftNode;
  #faults: ActiveFaults = { paused: false, cut: [], down: true };
  readonly #steps = new MemberStepBuffer(this.boot, () => this.server);
  #isStarting = false;
  readonly #lastReplyAt = new Map<NodeId, number>();

  constructor(id: NodeId, disk: EtcdMemberDiskReader, timing: EtcdTimerSettings) {
    this.id = id;
    this.disk = disk;
    this.timers = new EtcdTimerEstimator(timing);
    this.#node = createEmptyNode(id, [], EMPTY_CONFIGURATION);
  }

  get eventBuffer(): NodeEventBuffer {
    return this.#steps.eventBuffer;
  }

  get node(): RaftNode {
    return this.#node;
  }

  get faults(): ActiveFaults {
    return this.#faults;
  }

  /** True if the process is running and not paused. Messages sent just before a pause are shown when it resumes. */
  get isActive(): boolean {
    return this.#faults.down === false && !this.#faults.paused;
  }

  /** The member's state as a `RaftServer`, which the page can display. */
  get server(): RaftServer {
    const status = statusOf(this.#faults);
    const node =
      status === 'down' ? { ...this.#node, electionTimer: null } : this.timers.applyTo(this.#node);
    const state = stateMachineStateAt(node.log, node.lastApplied);
    return { id: this.id, status, node, ...state, waiting: [], panic: null };
  }

  fullStateEvent(): NodeStepEvent {
    this.#steps.flush();
    return encodeFullStateEvent(this);
  }

  /** The followers that have replied within this many ms. */
  heardWithin(time: number): readonly NodeId[] {
    return followersOf(this.#node).filter(
      (id) => (this.#lastReplyAt.get(id) ?? 0) > epochNowMs() - time,
    );
  }

  recordStep(
    observed: ObservedMemberStep,
    input: NodeStepEventInput = TIMER_INPUT,
  ): UnpublishedMemberStep {
    this.#steps.finish();
    const at = epochNowMs();
    const before = this.#node;
    const { node, facts } = replayMemberStep(before, observed, at, at - this.timers.resetAt);
    const plausibleFacts = facts.filter((fact) => this.timers.isPlausible(fact, before, at));
    this.#node = node;
    // etcd also resets its election timer in every new term and role.
    const isNewTermOrRole =
      roleOf(node) !== roleOf(before) || node.currentTerm > before.currentTerm;
    const hasHeardLeader = node.leaderHeardAt === at;
    if (isNewTermOrRole || hasHeardLeader || facts.some(resetsTimer)) this.timers.reset(at);
    if (isNewTermOrRole || facts[0]?.kind === 'heartbeat-sent') this.timers.recordHeartbeat(at);
    if (input.kind === 'reply') this.#lastReplyAt.set(input.from, at);
    const known = input.kind === 'snapshot' ? resetToEmptyNode(before) : before;
    return this.#openStep(input, at, known, plausibleFacts);
  }

  /** Adds a sent request to the step that caused it. Heartbeats to several followers are one step. */
  recordSend(sent: NodeStepEventRequest, isHeartbeat: boolean): void {
    const commit = sent.path === '/append_entries' ? sent.body.leaderCommit : 0;
    const isCause = (fact: RaftFact) => {
      if (isHeartbeat) return fact.kind === 'heartbeat-sent';
      if (sent.path === '/request_vote') return fact.kind === 'election-started';
      if (sent.path === '/pre_vote') return fact.kind === 'pre-vote-started';
      if (fact.kind === 'next-index-lowered') return fact.follower === sent.to;
      return fact.kind === 'entry-stored' && fact.index === lastSentEntryIndex(sent);
    };
    const cause = this.#steps.find(({ facts, sends, commitIndex, after }) => {
      const hasEntries = (after?.node ?? this.#node).log.length >= lastSentEntryIndex(sent);
      const isFirstToPeer = sends.every(({ to }) => to !== sent.to);
      return facts.some(isCause) && hasEntries && commitIndex >= commit && isFirstToPeer;
    });
    if (cause !== undefined) cause.sends.push(sent);
    else if (isHeartbeat) this.#recordHeartbeat().sends.push(sent);
    else (this.#steps.latest ?? this.recordInput(TIMER_INPUT)).sends.push(sent);
  }

  #recordHeartbeat(): UnpublishedMemberStep {
    const { id: node, currentTerm: term } = this.#node;
    const fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node, term } as const;
    return this.recordStep({ event: 'other', facts: [fact] });
  }

  /** Records an input that does not change the Raft state, such as a fault or a client's command. */
  recordInput(
    input: NodeStepEventInput,
    faults: Partial<ActiveFaults> = {},
  ): UnpublishedMemberStep {
    this.#steps.finish();
    this.#faults = { ...this.#faults, ...faults };
    if (faults.paused !== undefined) this.timers.pause(faults.paused);
    return this.#openStep(input, epochNowMs(), this.#node, []);
  }

  /** Records that the member's process has started. The member is shown once its state can be read from its disk. */
  markStarting(): void {
    this.#isStarting = true;
  }

  /**
   * Reads the member's disk, and reports a starting member as up once it has written its state. A founding member
   * writes its first entries before it does anything else.
   */
  pollDisk(isFounder: boolean): void {
    const { disk } = this;
    if (!disk.update() || !this.#isStarting) return;
    const hasWritten = isFounder ? disk.term > 0 : disk.member !== '';
    if (!hasWritten) return;
    this.#isStarting = false;
    this.#resetFromDisk({ kind: 'fault', fault: 'start', peer: null }, { down: false });
    this.timers.reset(epochNowMs(), true);
  }

  /** Records that the process has exited, and resets the tracked state to what is on its disk. */
  recordExit(wasKilled: boolean): void {
    this.#isStarting = false;
    this.disk.update();
    const stop = { kind: 'fault', fault: 'stop', peer: null } as const;
    const isCrash = wasKilled && !this.#faults.down;
    this.#resetFromDisk(isCrash ? stop : { kind: 'snapshot' }, { down: true, paused: false });
    this.timers.pause(false);
  }

  /**
   * Reports a state change that no message explains. If `state` is omitted, the state is taken from the member's disk.
   */
  resync(state?: Partial<TraceNodeState>): void {
    if (state === undefined) this.#resetFromDisk({ kind: 'snapshot' }, {});
    else this.recordStep({ event: 'other', state, facts: [] }, { kind: 'snapshot' });
  }

  #resetFromDisk(input: NodeStepEventInput, faults: Partial<ActiveFaults>): void {
    this.#steps.finish();
    const { id, disk } = this;
    const { term: currentTerm, vote: votedFor, start } = disk;
    const log = Log.of(disk.entries(start + 1), start === 0 ? null : disk.snapshotAt(start));
    // Keep the tracked commitIndex if it is higher. The value on disk often lags, and committed entries stay committed
    // after a crash.
    const commitIndex = Math.min(Math.max(disk.commit, start, this.#node.commitIndex), log.length);
    const members = disk.log.truncate(commitIndex).configured?.configuration ?? EMPTY_CONFIGURATION;
    const empty = createEmptyNode(id, [], members);
    this.#node = { ...empty, currentTerm, votedFor, log, commitIndex, lastApplied: commitIndex };
    this.#faults = { ...this.#faults, ...faults };
    // Comparing with an empty node makes the event contain the whole log.
    this.#openStep(input, epochNowMs(), empty, []);
  }

  #openStep(
    input: NodeStepEventInput,
    at: number,
    before: RaftNode,
    facts: readonly RaftFact[],
  ): UnpublishedMemberStep {
    const { commitIndex, leadership } = this.#node;
    const heard = this.heardWithin(MAX_SILENT_HEARTBEATS * this.timers.timing.heartbeatInterval);
    const followers = Object.entries(leadership?.matchIndex ?? {})
      .filter(([id, match]) => match >= before.log.length || (match > 0 && heard.includes(id)))
      .map(([id]) => id);
    const faults = this.#faults;
    return this.#steps.begin({ at, input, facts, before, faults, followers, commitIndex });
  }
}

const resetsTimer = ({ kind }: RaftFact) => kind === 'pre-vote-started' || kind === 'vote-granted';
