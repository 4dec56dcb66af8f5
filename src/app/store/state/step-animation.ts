/*
 * A step moves the playhead at once, so that the next input or script continues from its result. Only the picture lags
 * behind: for half a second, frames are drawn at the times in between. Publishing the playhead ends the animation.
 */
import type { Moment } from '../../../core/history/moment.js';
import type { Playhead } from './playhead.js';

/** The duration of a step's animation, in real ms. */
export const STEP_ANIMATION_MS = 500;

export interface StepAnimation {
  /** The moments that the step passes, oldest first. Only their messages and timers differ. */
  readonly moments: readonly [Moment, ...Moment[]];
  /** The simulated times at which the animation starts and ends, in ms. A step back ends at the earlier time. */
  readonly from: number;
  readonly to: number;
}

/** Returns the playhead to draw when the animation has run for some real ms. */
export function animatedPlayhead({ moments, from, to }: StepAnimation, realMs: number): Playhead {
  const time = from + ((to - from) * realMs) / STEP_ANIMATION_MS;
  return { moment: moments.findLast(({ world }) => world.time <= time) ?? moments[0], time };
}
