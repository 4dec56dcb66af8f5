import type { NodeStepEvent } from '../../core/server/node-step-event.js';

/** Events are kept for readers that reconnect. */
const MAX_EVENTS = 1000;

/** Limit for the keys of all kept state machines together; with large ones, fewer events are kept. */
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

  add(events: readonly NodeStepEvent[]): void {
    const latest = events.at(-1);
    if (latest === undefined) return;
    this.#events.push(...events);
    this.#lastSeq = latest.seq;
    // Removed in bulk, because removing the first item of an array moves all others.
    if (this.#events.length >= 2 * this.#capacity) {
      const { machine, sessions = {} } = latest.state;
      const keys = Object.keys(machine).length + Object.keys(sessions).length;
      this.#capacity = Math.max(1, Math.min(MAX_EVENTS, Math.floor(MAX_TOTAL_KEYS / (keys + 1))));
      this.#events = this.#events.slice(-this.#capacity);
    }
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }

  /** Up to `limit` events after `seq`; null if they are no longer kept or have not happened yet. */
  eventsAfter(seq: number, limit: number): readonly NodeStepEvent[] | null {
    const from = this.#events.length - (this.#lastSeq - seq);
    return from < 0 || seq > this.#lastSeq ? null : this.#events.slice(from, from + limit);
  }

  waitForNext(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}
