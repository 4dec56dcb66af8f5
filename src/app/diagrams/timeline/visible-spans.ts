import { binarySearch } from '../../../core/util/binary-search.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { PeriodStart } from '../../../core/history/timeline.js';
import type { HorizontalBounds, TimeScale } from './timeline-layout.js';

/**
 * Finds the parts of a run that show in a picture. The cost depends on the picture's width, not on the length of the
 * run: if several things fall on one pixel, a binary search finds those of the next pixel.
 */

/** Periods in the order of the run. The first has index 1. */
export interface PeriodList<Period> {
  readonly length: number;
  readonly at: (index: number) => Period;
}

/** Returns a view of some periods in which each starts at a position on the axis, instead of a time. */
export function periodsOnAxis<Period extends PeriodStart>(
  periods: PeriodList<Period>,
  axis: RunAxis,
): PeriodList<Period> {
  if (axis.standstills.length === 0) return periods;
  return {
    length: periods.length,
    at(index) {
      const period = periods.at(index);
      return { ...period, from: axis.positionOf(period.from, period.event) };
    },
  };
}

/** A horizontal range in px, and the item that it shows. */
export interface PixelSpan<T> {
  readonly item: T;
  readonly x: number;
  readonly until: number;
}

/** If more ranges than this fall on one pixel, the rest is ignored. */
const MAX_RANGES_PER_PIXEL = 64;

/**
 * Converts time ranges to pixel spans between two edges, from left to right. Each range lasts until the next begins,
 * and the last range lasts until `end`. If several ranges share a pixel, the highest priority is shown.
 */
export function visiblePixelSpans<T extends { readonly from: number }>(
  ranges: PeriodList<T>,
  end: number,
  scale: TimeScale,
  [left, right]: HorizontalBounds,
  priorityOf: (range: T) => number,
): readonly PixelSpan<T>[] {
  const spans: PixelSpan<T>[] = [];
  const last = Math.min(right, scale(end));
  let x = Math.max(left, scale(ranges.at(1).from));
  let index = Math.max(1, firstIndexAtOrAfter(ranges, scale.invert(x)) - 1);
  while (x < last) {
    const until = index < ranges.length ? Math.min(last, scale(ranges.at(index + 1).from)) : last;
    if (until <= x) {
      index++;
      continue;
    }
    if (until - x >= 1 || until === last) {
      spans.push({ item: ranges.at(index), x, until });
      x = until;
      index++;
      continue;
    }
    const [item, next] = highestPriorityRange(ranges, index, scale.invert(x + 1), priorityOf);
    const edge = Math.min(last, x + 1);
    spans.push({ item, x, until: edge });
    x = edge;
    index = next;
  }
  return spans;
}

/**
 * Scans the ranges from `index` that end before `time`. Returns the range with the highest priority, and the index of
 * the first range that ends later. In a tie, the earlier range wins.
 */
function highestPriorityRange<T extends { readonly from: number }>(
  ranges: PeriodList<T>,
  index: number,
  time: number,
  priorityOf: (range: T) => number,
): readonly [strongest: T, next: number] {
  let best = ranges.at(index);
  let next = index + 1;
  for (; next < ranges.length && next < index + MAX_RANGES_PER_PIXEL; next++) {
    if (ranges.at(next + 1).from >= time) break;
    const range = ranges.at(next);
    if (priorityOf(range) > priorityOf(best)) best = range;
  }
  return [
    best,
    next < index + MAX_RANGES_PER_PIXEL ? next : firstIndexAtOrAfter(ranges, time, next) - 1,
  ];
}

/**
 * The position of the first range that begins at or after a time. Since the guess is usually close, the search starts there with
 * steps of doubling length, and reads only that part of a long run.
 */
export function firstIndexAtOrAfter(
  items: PeriodList<{ readonly from: number }>,
  time: number,
  guess = 1,
): number {
  const { length } = items;
  const isAtOrAfter = (at: number) => at > length || (at > 0 && items.at(at).from >= time);
  let low = guess;
  let high = guess;
  for (let step = 1; isAtOrAfter(low - 1); step *= 2) {
    high = low - 1;
    low = high - step;
  }
  for (let step = 1; !isAtOrAfter(high); step *= 2) {
    low = high + 1;
    high += step;
  }
  return binarySearch(Math.max(1, low), Math.min(high, length + 1), isAtOrAfter);
}
