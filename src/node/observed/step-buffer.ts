import { NodeEventBuffer } from '../http/event-buffer.js';
import { encodeStepEvent, type UnflushedStep } from '../http/event-encoding.js';
import { NO_OP_COMMAND } from '../../core/raft/leader.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';
import type { NodeStepEventRequest } from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';

/** A step that may still send messages. `after` is null for the latest step until it is finished. */
export interface UnpublishedMemberStep extends Omit<UnflushedStep, 'after'> {
  /** The node's commitIndex after the step. */
  readonly commitIndex: number;
  /** Followers to which the leader sends every new entry at once. */
  readonly followers: readonly NodeId[];
  after: RaftServer | null;
}

/** Messages that leave within this many ms after a step belong to it. */
const STEP_WINDOW_MS = 30;

/**
 * Buffers a member's steps briefly, so that the messages they send can be attached to them. It then publishes the steps
 * as events.
 */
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

  /** Adds a step. The previous step must be finished. */
  begin(step: Omit<UnpublishedMemberStep, 'sends' | 'answers' | 'after'>): UnpublishedMemberStep {
    const open = { ...step, sends: [], answers: [], after: null };
    this.#open.push(open);
    // Use `setImmediate` so that pending messages are read before the flush. After a stall, Node.js runs expired timers
    // before it reads sockets.
    setTimeout(() => setImmediate(() => this.#flushUpTo(open)), STEP_WINDOW_MS);
    return open;
  }

  get latest(): UnpublishedMemberStep | undefined {
    return this.#open.at(-1);
  }

  /** Returns the latest unpublished step that satisfies `matches`. */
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

/** Completes an `entry-stored` fact with the number of followers to which the entry is sent immediately. */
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
  // Only a term's first empty entry is the no-op. etcd also stores an empty entry in place of a premature membership
  // change.
  const isFirst = command === NO_OP_COMMAND && lastLogTerm(before.log) < fact.term;
  return { ...fact, rule: isFirst ? 'no-op' : fact.rule, sent };
}

/** Returns the index of the last entry in a message, or 0 if it has no entries. */
export function lastSentEntryIndex({ path, body }: NodeStepEventRequest): number {
  return path === '/append_entries' && body.entries.length > 0
    ? body.prevLogIndex + body.entries.length
    : 0;
}
