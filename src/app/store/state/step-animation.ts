/*
 * A step moves the playhead at once, so that the next input or script continues from its result. Only the picture lags
 * behind: for up to a second, frames are drawn at the positions in between. Publishing the playhead ends the animation.
 */
import type { Moment } from '../../../core/history/moment.js';
import { SLOT_LENGTH, type RunAxis } from '../../../core/history/run-axis.js';
import { playheadPositionOn, type Playhead } from './playhead.js';

/** The duration of a step's animation, in real ms. */
export const STEP_ANIMATION_MS = 500;

/** The same for a step forward by one round, in which the eye has to follow several messages. */
export const ROUND_ANIMATION_MS = 1000;

/** A round gets at most this many real ms for each simulated ms, or the messages of a short one would only creep. */
const MAX_SLOWDOWN = 125;

export interface StepAnimation {
  readonly axis: RunAxis;
  readonly durationMs: number;
  /** The moments that the step passes, oldest first. */
  readonly moments: readonly [Moment, ...Moment[]];
  /** The positions at which the animation starts and ends. A step back ends at the earlier position. */
  readonly from: number;
  readonly to: number;
}

const positionOf = (axis: RunAxis, { world }: Moment): number =>
  axis.positionOf(world.time, world.events);

/** Plans the animation between two playheads of a branch. Returns null if they are at the same position. */
export function planStepAnimation(
  origin: Playhead,
  target: Playhead,
  axis: RunAxis,
  peek: (moment: Moment) => Moment,
  maxMs: number,
): StepAnimation | null {
  const [from, to] = [playheadPositionOn(axis, origin), playheadPositionOn(axis, target)];
  if (from === to) return null;
  const [start, end] = from < to ? [origin, target] : [target, origin];
  const moments: [Moment, ...Moment[]] = [start.moment];
  for (let { moment } = start; moment.world.events < end.moment.world.events;) {
    moment = peek(moment);
    moments.push(moment);
  }
  const durationMs = Math.min(maxMs, Math.max(STEP_ANIMATION_MS, (to - from) * MAX_SLOWDOWN));
  return { axis, durationMs, moments, from, to };
}

/** Returns the playhead to draw when the animation has run for some real ms. */
export function animatedPlayhead(step: StepAnimation, realMs: number): Playhead {
  const { axis, durationMs, moments, from, to } = step;
  const position = from + ((to - from) * realMs) / durationMs;
  const moment = moments.findLast((one) => positionOf(axis, one) <= position) ?? moments[0];
  const { at: time, events } = axis.pointAt(position);
  if (events === undefined) return { moment, time };
  const slotProgress = (position - axis.positionOf(time, moment.world.events)) / SLOT_LENGTH;
  return { moment, time, slotProgress };
}
