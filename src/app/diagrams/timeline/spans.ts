import type { Mark, Timeline } from '../../../core/history/timeline.js';
import { firstWhere } from '../../../core/util/binary-search.js';
import type { Sequence } from '../../../core/util/persistent-list.js';
import type { TimeScale } from './layout.js';

/**
 * Finds the parts of a run that show in a picture. The cost depends on the picture's width, not on the length of the
 * run: if several things fall on one pixel, a binary search finds those of the next pixel.
 */

/** A horizontal range in px, and the item that it shows. */
export interface Span<T> {
  readonly item: T;
  readonly x: number;
  readonly until: number;
}

/** The left and right edge of a drawing, in px. */
export type Edges = readonly [left: number, right: number];

/** If more ranges than this fall on one pixel, the rest is ignored. */
const CROWD = 64;

/**
 * The ranges between two edges, from left to right. Each lasts until the next one begins, and the last one until `end`.
 * If several share a pixel, the one with the highest priority shows.
 */
export function spansOf<T extends { readonly from: number }>(
  stretches: Sequence<T>,
  end: number,
  scale: TimeScale,
  [left, right]: Edges,
  strengthOf: (stretch: T) => number,
): readonly Span<T>[] {
  const spans: Span<T>[] = [];
  const last = Math.min(right, scale(end));
  let x = Math.max(left, scale(stretches.at(1).from));
  let at = Math.max(1, firstFrom(stretches, beginOf, scale.invert(x)) - 1);
  while (x < last) {
    const until = at < stretches.length ? Math.min(last, scale(stretches.at(at + 1).from)) : last;
    if (until <= x) {
      at++;
      continue;
    }
    if (until - x >= 1 || until === last) {
      spans.push({ item: stretches.at(at), x, until });
      x = until;
      at++;
      continue;
    }
    const [item, next] = strongest(stretches, at, scale.invert(x + 1), strengthOf);
    const edge = Math.min(last, x + 1);
    spans.push({ item, x, until: edge });
    x = edge;
    at = next;
  }
  return spans;
}

/**
 * Starting at an index, finds the range with the highest priority that ends before a time, and the index of the first
 * range that does not. In a tie, the first one wins.
 */
function strongest<T extends { readonly from: number }>(
  stretches: Sequence<T>,
  at: number,
  time: number,
  strengthOf: (stretch: T) => number,
): readonly [strongest: T, next: number] {
  let best = stretches.at(at);
  let next = at + 1;
  for (; next < stretches.length && next < at + CROWD; next++) {
    if (stretches.at(next + 1).from >= time) break;
    const stretch = stretches.at(next);
    if (strengthOf(stretch) > strengthOf(best)) best = stretch;
  }
  return [best, next < at + CROWD ? next : firstFrom(stretches, beginOf, time, next) - 1];
}

/** Marks of the same kind that are closer than this, in px, are drawn as one. */
const APART = 3;

/** The marks of one kind between two edges, from left to right. */
export function marksIn(
  marks: Sequence<Mark>,
  scale: TimeScale,
  [left, right]: Edges,
): readonly Mark[] {
  const shown: Mark[] = [];
  // Slots have fixed times. Otherwise, marks would flicker while the picture moves.
  const spot = scale.invert(APART) - scale.invert(0);
  const to = scale.invert(right);
  let at = firstFrom(marks, timeOf, scale.invert(left));
  // The number of marks to skip is usually the same as last time.
  let passed = 1;
  while (at <= marks.length && marks.at(at).at <= to) {
    const mark = marks.at(at);
    shown.push(mark);
    const next = firstFrom(marks, timeOf, (Math.floor(mark.at / spot) + 1) * spot, at + passed);
    passed = next - at;
    at = next;
  }
  return shown;
}

/** The mark at a position in px, or the nearest one beside it; null if there is none. */
export function markAt({ marks }: Timeline, scale: TimeScale, x: number): Mark | null {
  const away = ({ at }: Mark) => Math.abs(scale(at) - x);
  const near = marks.flatMap((row) => marksIn(row, scale, [x - REACH, x + REACH]));
  return near.toSorted((a, b) => away(a) - away(b))[0] ?? null;
}

/** Marks can be pressed within this distance from their middle, in px. */
const REACH = 6;

function beginOf({ from }: { readonly from: number }): number {
  return from;
}

function timeOf({ at }: Mark): number {
  return at;
}

/**
 * The position of the first item at or after a time. Since the guess is usually close, the search starts there with
 * steps of doubling length, and reads only that part of a long run.
 */
function firstFrom<T>(
  items: Sequence<T>,
  timeOf: (item: T) => number,
  time: number,
  guess = 1,
): number {
  const { length } = items;
  const comes = (at: number) => at > length || (at > 0 && timeOf(items.at(at)) >= time);
  let near = guess;
  let far = guess;
  for (let step = 1; comes(near - 1); step *= 2) {
    far = near - 1;
    near = far - step;
  }
  for (let step = 1; !comes(far); step *= 2) {
    near = far + 1;
    far += step;
  }
  return firstWhere(Math.max(1, near), Math.min(far, length + 1), comes);
}
