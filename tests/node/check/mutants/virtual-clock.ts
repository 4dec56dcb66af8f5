import { nextTick } from 'node:process';
import { binarySearch } from '../../../../src/core/util/binary-search.js';

interface Task {
  readonly at: number;
  readonly run: () => void;
}

/** A clock that moves only when it is told to. Times are in ms. */
export class VirtualClock {
  now = 0;
  /** The latest task is first. */
  readonly #tasks: Task[] = [];

  after(ms: number, run: () => void): void {
    const at = this.now + ms;
    const index = binarySearch(0, this.#tasks.length, (i) => this.#tasks[i]!.at <= at);
    this.#tasks.splice(index, 0, { at, run });
  }

  /** Runs tasks for `ms`, or until `isDone`. After each task, all promises that it has settled run too. */
  async advance(ms: number, isDone = () => false): Promise<void> {
    const until = this.now + ms;
    while (!isDone()) {
      const next = this.#tasks.at(-1);
      if (next === undefined || next.at > until) return void (this.now = until);
      this.#tasks.pop();
      this.now = next.at;
      next.run();
      // Within a promise's callback, the next tick comes after all other such callbacks.
      await new Promise((resolve) => nextTick(resolve));
    }
  }
}

/** Park and Miller's generator. */
export function seededRandom(seed: number): () => number {
  let state = 1 + ((seed * 7919) % 2_147_483_646);
  const next = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  next();
  return next;
}
