import type { RaftFact } from './facts.js';
import type { StepClockAndTimeouts, RaftInput, RaftReply, OutgoingRequest } from './messages.js';
import { mutableCopyOfNode, type NodeDraft, type RaftNode, type Timer } from './node.js';
import { canLead } from './quorum.js';
import { rulesInStep, type Rules } from './rules.js';

/** The result of a step: the new state, messages to send, the reply to a request, and the facts. */
export interface StepResult {
  readonly node: RaftNode;
  readonly sends: readonly OutgoingRequest[];
  readonly reply: RaftReply | null;
  readonly facts: readonly RaftFact[];
  /** Reads that can be served now, or that have failed. */
  readonly reads: readonly ResolvedRead[];
}

/** A read whose reply must include everything up to `readIndex`, which is null if the node no longer leads. */
export interface ResolvedRead {
  readonly call: number;
  readonly command: string;
  readonly readIndex: number | null;
}

/** A step in progress: its input, time and rules, the node's state so far, and the results that it has collected. */
export class StepContext {
  readonly input: RaftInput | null;
  readonly time: StepClockAndTimeouts;
  readonly rules: Rules;
  node: RaftNode;
  reply: RaftReply | null = null;
  readonly sends: OutgoingRequest[] = [];
  readonly facts: RaftFact[] = [];
  readonly reads: ResolvedRead[] = [];
  readonly #original: RaftNode;

  constructor(node: RaftNode, input: RaftInput | null, time: StepClockAndTimeouts, rules: Rules) {
    this.input = input;
    this.time = time;
    this.rules = rulesInStep(rules, this);
    this.node = node;
    this.#original = node;
  }

  emit(fact: RaftFact): void {
    this.facts.push(fact);
  }

  send(request: OutgoingRequest): void {
    this.sends.push(request);
  }

  resolveRead(read: ResolvedRead): void {
    this.reads.push(read);
  }

  /**
   * Returns a node that the caller may change. The first call makes a copy, so a step that changes nothing returns the
   * same node.
   */
  editNode(): NodeDraft {
    if (this.node === this.#original) this.node = mutableCopyOfNode(this.#original);
    return this.node;
  }

  /** Creates an election timer with this step's random timeout (§5.2). */
  newElectionTimer(): Timer {
    const { now, electionTimeout, heartbeatInterval } = this.time;
    // [bug hook] Correct Raft uses `electionTimeout` as it is.
    const duration = this.rules.electionTimeout(electionTimeout, heartbeatInterval);
    return { deadline: now + duration, duration };
  }

  /** Creates a timer that lasts for one heartbeat interval (§5.2). */
  newHeartbeatTimer(): Timer {
    const { now, electionTimeout, heartbeatInterval } = this.time;
    // [bug hook] Correct Raft uses `heartbeatInterval` as it is.
    const duration = this.rules.heartbeatInterval(heartbeatInterval, electionTimeout);
    return { deadline: now + duration, duration };
  }

  /** Returns the shortest and longest election timeout, by the node's own clock. */
  electionTimeouts(): readonly [least: number, most: number] {
    const { electionTimeout, electionTimeouts = [electionTimeout, electionTimeout] } = this.time;
    return electionTimeouts;
  }

  /** Starts the election timer, unless it is already running or the node cannot become the leader. */
  startElectionTimer(): void {
    if (this.node.electionTimer !== null || !canLead(this.node, this.rules)) return;
    this.editNode().electionTimer = this.newElectionTimer();
  }
}
