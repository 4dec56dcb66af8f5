import type { NodeStepEvent } from '../../core/server/node-step-event.js';
import type { ReplicatedState } from '../../core/server/state-machine-state.js';

/** The upper limit for the buffer's capacity. Events are kept for readers that reconnect. */
const MAX_EVENTS = 1000;

/**
 * The limit for the number of state machine keys, summed over all buffered events. It is needed because each event
 * includes the whole state machine.
 */
const MAX_TOTAL_KEYS = 500_000;

/** The latest events of a process in order, and readers that wait for the next one. */
export class NodeEventBuffer {
  #events: NodeStepEvent[] = [];
  /** Number of events to keep; older ones are removed when there are twice as many. */
  #capacity = MAX_EVENTS / 10;
  #lastSeq = 0;
  #waiting: (() => void)[] = [];

  /** The `seq` of the latest event, 0 before the first. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  /** Appends events to the buffer. `state` is the state after them, and its size limits how many are kept. */
  add(events: readonly NodeStepEvent[], state: ReplicatedState): void {
    const latest = events.at(-1);
    if (latest === undefined) return;
    this.#events.push(...events);
    this.#lastSeq = latest.seq;
    // Removed in bulk, because removing the first item of an array moves all others.
    if (this.#events.length >= 2 * this.#capacity) {
      const keys = state.machine.size + state.sessions.size;
      this.#capacity = Math.max(1, Math.min(MAX_EVENTS, Math.floor(MAX_TOTAL_KEYS / (keys + 1))));
      this.#events = this.#events.slice(-this.#capacity);
    }
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }

  /** Returns up to `limit` events after `seq`, or null if they were discarded or `seq` is in the future. */
  eventsAfter(seq: number, limit: number): readonly NodeStepEvent[] | null {
    const from = this.#events.length - (this.#lastSeq - seq);
    return from < 0 || seq > this.#lastSeq ? null : this.#events.slice(from, from + limit);
  }

  waitForNext(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}
