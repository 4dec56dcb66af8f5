import { momentAfterCommand, nextMoment, type Moment } from './moment.js';
import type { UserCommandAtEvent } from './run-source.js';

/** Enough for the events from a checkpoint to the playhead, and for those that a step looks ahead. */
export const MAX_RECENT_MOMENTS = 384;

interface Successor {
  readonly before: Moment;
  readonly action: UserCommandAtEvent | undefined;
  readonly moment: Moment;
}

/**
 * Simulates events, and remembers the latest ones, because playback, stepping and the headline ask for the same events
 * several times. An event depends only on its moment and on the user's action, so no edit of a run outdates it.
 */
export class RecentMoments {
  /** A ring buffer, indexed by the number of the event. Evicting from a `Map` slowed long runs by a fifth. */
  readonly #successors = Array.from<Successor | undefined>({ length: MAX_RECENT_MOMENTS });

  /** Returns the next moment, which results from the user's action if there is one. */
  after(before: Moment, action?: UserCommandAtEvent): Moment {
    const slot = before.world.events % MAX_RECENT_MOMENTS;
    const known = this.#successors[slot];
    if (known?.before === before && known.action === action) return known.moment;
    const moment = action ? momentAfterCommand(before, action.timed) : nextMoment(before);
    this.#successors[slot] = { before, action, moment };
    return moment;
  }
}
