/*
 * A step moves the playhead at once, so that the next input or script continues from its result. Only the picture lags
 * behind: for half a second, frames are drawn at the positions in between. Publishing the playhead ends the animation.
 */
import type { Moment } from '../../../core/history/moment.js';
import { SLOT_LENGTH, type RunAxis } from '../../../core/history/run-axis.js';
import { playheadPositionOn, type Playhead } from './playhead.js';

/** The duration of a step's animation, in real ms. */
export const STEP_ANIMATION_MS = 500;

export interface StepAnimation {
  readonly axis: RunAxis;
  /** The moments that the step passes, oldest first. Only their messages and timers are drawn. */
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
): StepAnimation | null {
  const [from, to] = [playheadPositionOn(axis, origin), playheadPositionOn(axis, target)];
  if (from === to) return null;
  const [start, end] = from < to ? [origin, target] : [target, origin];
  const moments: [Moment, ...Moment[]] = [start.moment];
  for (let { moment } = start; moment.world.events < end.moment.world.events;) {
    moment = peek(moment);
    moments.push(moment);
  }
  return { axis, moments, from, to };
}

/** Returns the playhead to draw when the animation has run for some real ms. */
export function animatedPlayhead(step: StepAnimation, realMs: number): Playhead {
  const { axis, moments, from, to } = step;
  const position = from + ((to - from) * realMs) / STEP_ANIMATION_MS;
  const moment = moments.findLast((one) => positionOf(axis, one) <= position) ?? moments[0];
  const { at: time, events } = axis.pointAt(position);
  if (events === undefined) return { moment, time };
  const slotProgress = (position - axis.positionOf(time, moment.world.events)) / SLOT_LENGTH;
  return { moment, time, slotProgress };
}
