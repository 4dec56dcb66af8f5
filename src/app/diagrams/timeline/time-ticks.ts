import { range, tickStep } from 'd3';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { TimeWindow } from '../../store/state/app-state.js';

export interface TimeTick {
  /** The time on the clock, in whole ms. */
  readonly time: number;
  readonly position: number;
}

/** Lists about `count` round times in a window of the axis. There are none inside a standstill. */
export function timeTicks(
  axis: RunAxis,
  [from, to]: TimeWindow,
  count: number,
): readonly TimeTick[] {
  const step = Math.max(1, tickStep(from, to, count));
  const [first, last] = [axis.pointAt(from).at / step, axis.pointAt(to).at / step];
  return range(Math.ceil(first), Math.floor(last) + 1)
    .map((i) => ({ time: i * step, position: axis.positionOf(i * step) }))
    .filter(({ position }) => position <= to);
}
