import { momentAfterCommand, nextMoment, type Moment } from './moment.js';
import type { UserCommandAtEvent } from './run-source.js';

/** Enough for the events from a checkpoint to the playhead, and for those that a step looks ahead. */
export const MAX_RECENT_MOMENTS = 384;

interface Successor {
  readonly action: UserCommandAtEvent | undefined;
  readonly moment: Moment;
}

/**
 * Simulates events, and remembers the latest ones, because playback, stepping and the headline ask for the same events
 * several times. An event depends only on its moment and on the user's action, so no edit of a run outdates it.
 */
export class RecentMoments {
  /** The successors, in the order in which they were simulated. */
  readonly #successors = new Map<Moment, Successor>();

  /** Returns the next moment, which results from the user's action if there is one. */
  after(before: Moment, action?: UserCommandAtEvent): Moment {
    const known = this.#successors.get(before);
    if (known !== undefined && known.action === action) return known.moment;
    const moment = action ? momentAfterCommand(before, action.timed) : nextMoment(before);
    this.#successors.set(before, { action, moment });
    if (this.#successors.size > MAX_RECENT_MOMENTS)
      this.#successors.delete(this.#successors.keys().next().value!);
    return moment;
  }
}
