import type { Observation } from '../../core/server/event-stream.js';

/** Events are kept for readers that reconnect. */
const KEPT = 1000;

/** Limit for the keys of all kept state machines together; with large ones, fewer events are kept. */
const KEPT_KEYS = 500_000;

/** The latest events of a process in order, and readers that wait for the next one. */
export class Past {
  #kept: Observation[] = [];
  /** Number of events to keep; older ones are removed when there are twice as many. */
  #room = KEPT / 10;
  #last = 0;
  #waiting: (() => void)[] = [];

  /** The `seq` of the latest event, 0 before the first. */
  get last(): number {
    return this.#last;
  }

  add(observations: readonly Observation[]): void {
    const latest = observations.at(-1);
    if (latest === undefined) return;
    this.#kept.push(...observations);
    this.#last = latest.seq;
    // Removed in bulk, because removing the first item of an array moves all others.
    if (this.#kept.length >= 2 * this.#room) {
      const { machine, sessions = {} } = latest.state;
      const keys = Object.keys(machine).length + Object.keys(sessions).length;
      this.#room = Math.max(1, Math.min(KEPT, Math.floor(KEPT_KEYS / (keys + 1))));
      this.#kept = this.#kept.slice(-this.#room);
    }
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }

  /** Up to `limit` events after `seq`; null if they are no longer kept or have not happened yet. */
  after(seq: number, most: number): readonly Observation[] | null {
    const from = this.#kept.length - (this.#last - seq);
    return from < 0 || seq > this.#last ? null : this.#kept.slice(from, from + most);
  }

  next(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}
