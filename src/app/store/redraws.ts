import type { Moment } from '../../core/history/moment.js';
import { looksTheSame } from './equal-ignoring-timers.js';

/** Minimum time between two redraws of the panels while the run plays, in real ms, on average. */
export const REDRAW_EVERY = 150;

/** Number of redraws allowed in quick succession, such as for the votes of an election. */
const AT_ONCE = 8;

/** Decides in which frames of a playing run the panels are redrawn. Times in real ms. */
export interface Redraws {
  /** Returns true and counts a redraw if the rate limit allows one. */
  readonly mayChange: (now: number) => boolean;
  /** True if it is time to redraw panels that look the same, except for what depends on the time. */
  readonly isDue: (now: number) => boolean;
}

export function planRedraws(): Redraws {
  /** Each redraw uses up one interval of the budget. */
  let enough = -Infinity;
  let last = -Infinity;
  return {
    mayChange(now) {
      if (now < enough - AT_ONCE * REDRAW_EVERY) return false;
      enough = Math.max(enough, now) + REDRAW_EVERY;
      last = now;
      return true;
    },
    isDue(now) {
      if (Math.floor(now / REDRAW_EVERY) === Math.floor(last / REDRAW_EVERY)) return false;
      last = now;
      return true;
    },
  };
}

/** True if two moments differ only in what the frame loop draws: timers and messages. */
export function differOnlyInMotion(before: Moment, now: Moment): boolean {
  return before === now || (before.feed === now.feed && looksTheSame(before.world, now.world));
}
