import { pairs, range, tickStep } from 'd3';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { bendsWithin, type TimeScale } from './timeline-layout.js';

export interface TimeTick {
  /** The time on the clock, in whole ms. */
  readonly time: number;
  readonly position: number;
}

/** Lists round times in a window of the axis, about `gap` px apart. There are none in a standstill or a narrow fold. */
export function timeTicks(
  axis: RunAxis,
  [from, to]: TimeWindow,
  x: TimeScale,
  gap: number,
): readonly TimeTick[] {
  const ticks = pairs([from, ...bendsWithin(x, [from, to]), to]).flatMap((part) => {
    const count = (x(part[1]) - x(part[0])) / gap;
    return count < 0.5 ? [] : evenTicks(axis, part, Math.max(1, Math.floor(count)));
  });
  return ticks.filter(({ time }, i) => time !== ticks[i - 1]?.time);
}

function evenTicks(axis: RunAxis, [from, to]: TimeWindow, count: number): readonly TimeTick[] {
  const step = Math.max(1, tickStep(from, to, count));
  const [first, last] = [axis.pointAt(from).at / step, axis.pointAt(to).at / step];
  return range(Math.ceil(first), Math.floor(last) + 1)
    .map((i) => ({ time: i * step, position: axis.positionOf(i * step) }))
    .filter(({ position }) => position <= to);
}
