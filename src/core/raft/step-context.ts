import type { RaftFact } from './facts.js';
import type { At, RaftReply, Send } from './messages.js';
import { draftOf, type NodeDraft, type RaftNode, type Timer } from './node.js';
import { canLead } from './quorum.js';
import type { Rules } from './rules.js';

/** The result of a step: the new state, messages to send, the reply to a request, and the facts. */
export interface Step {
  readonly node: RaftNode;
  readonly sends: readonly Send[];
  readonly reply: RaftReply | null;
  readonly facts: readonly RaftFact[];
  /** Reads that can be served now, or that have failed. */
  readonly reads: readonly SettledRead[];
}

/** A read whose reply must include everything up to `readIndex`, which is null if the node no longer leads. */
export interface SettledRead {
  readonly call: number;
  readonly command: string;
  readonly readIndex: number | null;
}

/** A step in progress: its time and rules, the node's state so far, and the results that it has collected. */
export class Turn {
  readonly at: At;
  readonly rules: Rules;
  node: RaftNode;
  reply: RaftReply | null = null;
  readonly sends: Send[] = [];
  readonly facts: RaftFact[] = [];
  readonly reads: SettledRead[] = [];
  readonly #original: RaftNode;

  constructor(node: RaftNode, at: At, rules: Rules) {
    this.at = at;
    this.rules = rules;
    this.node = node;
    this.#original = node;
  }

  tell(fact: RaftFact): void {
    this.facts.push(fact);
  }

  send(request: Send): void {
    this.sends.push(request);
  }

  settle(read: SettledRead): void {
    this.reads.push(read);
  }

  /** The node, for changing it. The first call makes a copy, so a step that changes nothing returns the same node. */
  edit(): NodeDraft {
    if (this.node === this.#original) this.node = draftOf(this.#original);
    return this.node;
  }

  /** Uses this step's random timeout (§5.2). */
  electionTimer(): Timer {
    const { now, electionTimeout, heartbeatInterval } = this.at;
    const duration = this.rules.electionTimeout(electionTimeout, heartbeatInterval);
    return { deadline: now + duration, duration };
  }

  /** Lasts for one heartbeat interval (§5.2). */
  heartbeatTimer(): Timer {
    const { now, electionTimeout, heartbeatInterval } = this.at;
    const duration = this.rules.heartbeatInterval(heartbeatInterval, electionTimeout);
    return { deadline: now + duration, duration };
  }

  /** The shortest and longest election timeout, by the node's own clock. */
  electionTimeouts(): readonly [least: number, most: number] {
    const { electionTimeout, electionTimeouts = [electionTimeout, electionTimeout] } = this.at;
    return electionTimeouts;
  }

  /** Gives a node without an election timer one, unless it cannot lead. */
  startElectionTimer(): void {
    if (this.node.electionTimer !== null || !canLead(this.node, this.rules)) return;
    this.edit().electionTimer = this.electionTimer();
  }
}
