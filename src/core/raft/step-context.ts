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
  /** Reads that can be answered now, or no longer. */
  readonly reads: readonly SettledRead[];
}

/** A read whose answer must include everything up to `readIndex`. Null if the node no longer leads. */
export interface SettledRead {
  readonly call: number;
  readonly command: string;
  readonly readIndex: number | null;
}

const NONE: never[] = [];

/** Most steps have up to three facts or messages. A push onto such a list would reserve room for 17 more. */
function withItem<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item];
  if (list.length === 1) return [list[0] as T, item];
  if (list.length === 2) return [list[0] as T, list[1] as T, item];
  list.push(item);
  return list;
}

/** A step in progress, which collects the results during a call to `step`. It changes a copy of the node. */
export class Turn {
  // `declare` leaves all assignments to the constructor. V8 runs field initializers in an extra call.
  declare node: RaftNode;
  declare sends: Send[];
  declare facts: RaftFact[];
  declare reads: SettledRead[];
  declare reply: RaftReply | null;
  declare readonly at: At;
  declare readonly rules: Rules;
  declare private readonly given: RaftNode;

  constructor(node: RaftNode, at: At, rules: Rules) {
    this.given = node;
    this.node = node;
    this.sends = NONE;
    this.facts = NONE;
    this.reads = NONE;
    this.reply = null;
    this.at = at;
    this.rules = rules;
  }

  tell(fact: RaftFact): void {
    this.facts = withItem(this.facts, fact);
  }

  send(send: Send): void {
    this.sends = withItem(this.sends, send);
  }

  settle(read: SettledRead): void {
    this.reads = [...this.reads, read];
  }

  /** Returns a copy of the node that may be changed. Read the old state before the first call. */
  edit(): NodeDraft {
    if (this.node === this.given) this.node = draftOf(this.given);
    return this.node;
  }

  /** A fresh election timer with this step's random timeout (§5.2). */
  electionTimer(): Timer {
    const { now, electionTimeout, heartbeatInterval } = this.at;
    const duration = this.rules.electionTimeout(electionTimeout, heartbeatInterval);
    return { deadline: now + duration, duration };
  }

  /** A fresh timer for one heartbeat interval (§5.2). */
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
