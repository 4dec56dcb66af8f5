import { NodeEventBuffer } from '../http/event-buffer.js';
import { encodeStepEvent, type UnflushedStep } from '../http/event-encoding.js';
import { NO_OP_COMMAND } from '../../core/raft/leader.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';
import type { NodeStepEventRequest } from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';

/** A step whose messages may still be leaving. `after` is missing for the latest one, which is not over yet. */
export interface UnpublishedMemberStep extends Omit<UnflushedStep, 'after'> {
  /** The node's commitIndex after it. */
  readonly commitIndex: number;
  /** Followers to which the leader sends every new entry at once. */
  readonly followers: readonly NodeId[];
  after: RaftServer | null;
}

/** Messages that leave within this many ms after a step belong to it. */
const STEP_WINDOW_MS = 30;

/** Holds a member's steps until their messages have left, then publishes them. */
export class MemberStepBuffer {
  readonly eventBuffer = new NodeEventBuffer();
  readonly #boot: string;
  #open: UnpublishedMemberStep[] = [];
  readonly #server: () => RaftServer;

  /** `server` returns the member's present state. */
  constructor(boot: string, server: () => RaftServer) {
    this.#server = server;
    this.#boot = boot;
  }

  /** Adds a step. The one before must be over. */
  begin(step: Omit<UnpublishedMemberStep, 'sends' | 'answers' | 'after'>): UnpublishedMemberStep {
    const open = { ...step, sends: [], answers: [], after: null };
    this.#open.push(open);
    // If this program was held up, its timers fire before it reads the messages that have left meanwhile.
    setTimeout(() => setImmediate(() => this.#flushUpTo(open)), STEP_WINDOW_MS);
    return open;
  }

  get latest(): UnpublishedMemberStep | undefined {
    return this.#open.at(-1);
  }

  /** The latest open step that matches. */
  find(matches: (step: UnpublishedMemberStep) => boolean): UnpublishedMemberStep | undefined {
    return this.#open.findLast(matches);
  }

  /** Records the state after the latest step. */
  finish(): void {
    if (this.latest?.after === null) this.latest.after = this.#server();
  }

  #flushUpTo(last: UnpublishedMemberStep): void {
    const end = this.#open.indexOf(last);
    if (end === -1) return;
    this.finish();
    const flushed = this.#open.slice(0, end + 1);
    const sends = this.#open.flatMap((step) => step.sends);
    this.#open = this.#open.slice(end + 1);
    const first = this.eventBuffer.lastSeq + 1;
    this.eventBuffer.add(
      flushed.map((step, i) => {
        const facts = step.facts.map((fact) => withSentCount(fact, sends, step));
        const finished = { ...step, facts, after: step.after as RaftServer };
        return encodeStepEvent(finished, this.#boot, first + i);
      }),
      this.#server(),
    );
  }

  flush(): void {
    if (this.latest !== undefined) this.#flushUpTo(this.latest);
  }
}

/** An entry that the leader has stored, with the number of followers to which it leaves at once. */
function withSentCount(
  fact: RaftFact,
  sends: readonly NodeStepEventRequest[],
  { followers, before }: UnpublishedMemberStep,
): RaftFact {
  if (fact.kind !== 'entry-stored') return fact;
  const { index, command } = fact;
  const receivers = sends
    .filter((request) => lastSentEntryIndex(request) >= index)
    .map(({ to }) => to);
  const sent = Math.min(fact.others, new Set([...receivers, ...followers]).size);
  // etcd also stores an empty entry in place of a change of members that comes too early.
  const isFirst = command === NO_OP_COMMAND && lastLogTerm(before.log) < fact.term;
  return { ...fact, rule: isFirst ? 'no-op' : fact.rule, sent };
}

/** The last entry that a message contains; 0 if it contains none. */
export function lastSentEntryIndex({ path, body }: NodeStepEventRequest): number {
  return path === '/append_entries' && body.entries.length > 0
    ? body.prevLogIndex + body.entries.length
    : 0;
}
