import type { Moment } from '../../../core/history/moment.js';
import { areWorldsEqualIgnoringTimers } from '../util/equal-ignoring-timers.js';

/** Minimum time between two redraws of the panels while the run plays, in real ms, on average. */
export const REDRAW_INTERVAL_MS = 150;

/** Number of redraws allowed in quick succession, such as for the votes of an election. */
const MAX_BURST = 8;

/** Decides in which frames of a playing run the panels are redrawn. Times in real ms. */
export interface RedrawThrottle {
  /** Returns true and counts a redraw if the rate limit allows one. */
  readonly tryRedraw: (now: number) => boolean;
  /** Returns true once per interval. It paces the redraws in which only time-dependent details of the panels change. */
  readonly isDue: (now: number) => boolean;
}

export function createRedrawThrottle(): RedrawThrottle {
  /** The time up to which the redraw budget is spent. Each redraw adds one interval. */
  let budgetUsedUntil = -Infinity;
  let lastRedrawAt = -Infinity;
  return {
    tryRedraw(now) {
      if (now < budgetUsedUntil - MAX_BURST * REDRAW_INTERVAL_MS) return false;
      budgetUsedUntil = Math.max(budgetUsedUntil, now) + REDRAW_INTERVAL_MS;
      lastRedrawAt = now;
      return true;
    },
    isDue(now) {
      if (Math.floor(now / REDRAW_INTERVAL_MS) === Math.floor(lastRedrawAt / REDRAW_INTERVAL_MS))
        return false;
      lastRedrawAt = now;
      return true;
    },
  };
}

/** True if two moments differ only in what the frame loop draws: timers and messages. */
export function differOnlyInAnimatedParts(before: Moment, after: Moment): boolean {
  return (
    before === after ||
    (before.feed === after.feed && areWorldsEqualIgnoringTimers(before.world, after.world))
  );
}
