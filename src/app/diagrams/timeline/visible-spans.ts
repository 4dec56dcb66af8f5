import type { TimelineMark, RunTimeline } from '../../../core/history/timeline.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { PersistentList } from '../../../core/util/persistent-list.js';
import type { TimeScale } from './timeline-layout.js';

/**
 * Finds the parts of a run that show in a picture. The cost depends on the picture's width, not on the length of the
 * run: if several things fall on one pixel, a binary search finds those of the next pixel.
 */

/** A horizontal range in px, and the item that it shows. */
export interface PixelSpan<T> {
  readonly item: T;
  readonly x: number;
  readonly until: number;
}

/** The left and right edge of a drawing, in px. */
export type HorizontalBounds = readonly [left: number, right: number];

/** If more ranges than this fall on one pixel, the rest is ignored. */
const MAX_RANGES_PER_PIXEL = 64;

/**
 * The ranges between two edges, from left to right. Each lasts until the next one begins, and the last one until `end`.
 * If several share a pixel, the one with the highest priority shows.
 */
export function visiblePixelSpans<T extends { readonly from: number }>(
  ranges: PersistentList<T>,
  end: number,
  scale: TimeScale,
  [left, right]: HorizontalBounds,
  priorityOf: (range: T) => number,
): readonly PixelSpan<T>[] {
  const spans: PixelSpan<T>[] = [];
  const last = Math.min(right, scale(end));
  let x = Math.max(left, scale(ranges.at(1).from));
  let index = Math.max(1, firstIndexAtOrAfter(ranges, startOf, scale.invert(x)) - 1);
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
 * Starting at an index, finds the range with the highest priority that ends before a time, and the index of the first
 * range that does not. In a tie, the first one wins.
 */
function highestPriorityRange<T extends { readonly from: number }>(
  ranges: PersistentList<T>,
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
    next < index + MAX_RANGES_PER_PIXEL
      ? next
      : firstIndexAtOrAfter(ranges, startOf, time, next) - 1,
  ];
}

/** Marks of the same kind that are closer than this, in px, are drawn as one. */
const MIN_MARK_GAP_PX = 3;

/** The marks of one kind between two edges, from left to right. */
export function visibleTimelineMarks(
  marks: PersistentList<TimelineMark>,
  scale: TimeScale,
  [left, right]: HorizontalBounds,
): readonly TimelineMark[] {
  const shown: TimelineMark[] = [];
  // Slots have fixed times. Otherwise, marks would flicker while the picture moves.
  const slotMs = scale.invert(MIN_MARK_GAP_PX) - scale.invert(0);
  const to = scale.invert(right);
  let index = firstIndexAtOrAfter(marks, timeOf, scale.invert(left));
  // The number of marks to skip is usually the same as last time.
  let lastSkip = 1;
  while (index <= marks.length && marks.at(index).at <= to) {
    const mark = marks.at(index);
    shown.push(mark);
    const next = firstIndexAtOrAfter(
      marks,
      timeOf,
      (Math.floor(mark.at / slotMs) + 1) * slotMs,
      index + lastSkip,
    );
    lastSkip = next - index;
    index = next;
  }
  return shown;
}

/** The mark at a position in px, or the nearest one beside it; null if there is none. */
export function findMarkNear(
  { marks }: RunTimeline,
  scale: TimeScale,
  x: number,
): TimelineMark | null {
  const distanceTo = ({ at }: TimelineMark) => Math.abs(scale(at) - x);
  const near = marks.flatMap((row) =>
    visibleTimelineMarks(row, scale, [x - HIT_RADIUS_PX, x + HIT_RADIUS_PX]),
  );
  return near.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0] ?? null;
}

/** Marks can be pressed within this distance from their middle, in px. */
const HIT_RADIUS_PX = 6;

function startOf({ from }: { readonly from: number }): number {
  return from;
}

function timeOf({ at }: TimelineMark): number {
  return at;
}

/**
 * The position of the first item at or after a time. Since the guess is usually close, the search starts there with
 * steps of doubling length, and reads only that part of a long run.
 */
function firstIndexAtOrAfter<T>(
  items: PersistentList<T>,
  timeOf: (item: T) => number,
  time: number,
  guess = 1,
): number {
  const { length } = items;
  const isAtOrAfter = (at: number) => at > length || (at > 0 && timeOf(items.at(at)) >= time);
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
