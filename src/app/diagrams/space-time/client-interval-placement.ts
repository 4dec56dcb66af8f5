import { greatest, max, sort } from 'd3';
import type { ClientInterval } from '../../../teaching/explain/client-intervals.js';
import { textWidth } from '../../ui/text-width.js';
import { FONT_SIZE_EM } from './labels.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/** An interval's bar and text, in px. */
export interface PlacedInterval {
  readonly interval: ClientInterval;
  readonly left: number;
  readonly right: number;
  readonly y: number;
  /** The text is missing if it has no room in the lane. */
  readonly label: { readonly x: number; readonly text: string } | null;
}

const MAX_LANES = 4;
const MAX_TEXTS = 16;
/** The space between a bar or its text and the next one in the lane, in em. */
const GAP_EM = 0.4;

/** Returns the number of lanes for a run's requests. It does not depend on the visible part, so the lanes stay put. */
export function countClientLanes(intervals: readonly ClientInterval[]): number {
  const overlapping = max(
    intervals,
    ({ from }) => intervals.filter((one) => one.from <= from && from <= one.to).length,
  );
  // A second lane lets the text of a short request reach past the start of the next one.
  // The long texts of two stale reads would fill both.
  const forTexts = Math.min(
    intervals.filter(({ isStale }) => isStale).length > 1 ? 3 : 2,
    intervals.length,
  );
  return Math.min(MAX_LANES, Math.max(overlapping ?? 0, forTexts));
}

/**
 * Puts the visible requests into lanes, so that no two bars or texts overlap. A text stands above its bar, and stays to
 * the right of `labelsLeft`. A text never takes the room of a bar. If there are too few lanes, they go to the latest
 * request at the position `now`, then to stale reads, and then to the newest requests.
 */
export function placeClientIntervals(
  intervals: readonly ClientInterval[],
  layout: SpaceTimeLayout,
  x: (position: number) => number,
  textOf: (interval: ClientInterval) => string,
  labelsLeft: number,
  now = Infinity,
): readonly PlacedInterval[] {
  const visible = intervals.filter(
    ({ from, to }) => x(to) >= labelsLeft && x(from) <= layout.width,
  );
  const current = greatest(
    visible.filter(({ from }) => from <= now),
    ({ from, to, answer }) => (answer !== null && to <= now ? to : from),
  );
  const ranked = sort(
    visible.toReversed(),
    (one) => one !== current,
    (one) => !one.isStale,
  );
  const place = (labelled: readonly ClientInterval[]) =>
    fillLanes(
      ranked,
      layout,
      x,
      (one) => (labelled.includes(one) ? textOf(one) : null),
      labelsLeft,
    );
  const bars = place([]).length;
  const labelled: ClientInterval[] = [];
  for (const one of ranked.slice(0, MAX_TEXTS))
    if (place([...labelled, one]).length >= bars) labelled.push(one);
  return sort(place(labelled), ({ interval }) => interval.from);
}

/** Puts each request into the first lane that has room for it, with its text if possible. */
function fillLanes(
  intervals: readonly ClientInterval[],
  { clientMiddles, em, width }: SpaceTimeLayout,
  x: (position: number) => number,
  textOf: (interval: ClientInterval) => string | null,
  labelsLeft: number,
): readonly PlacedInterval[] {
  const taken = clientMiddles.map((): (readonly [number, number])[] => []);
  function claimLane(left: number, right: number): number | undefined {
    const gap = GAP_EM * em;
    const lane = taken.findIndex((spans) =>
      spans.every(([from, to]) => to + gap <= left || right + gap <= from),
    );
    taken[lane]?.push([left, right]);
    return clientMiddles[lane];
  }
  return intervals.flatMap((interval): PlacedInterval | [] => {
    const [left, right] = [x(interval.from), x(interval.to)];
    const text = textOf(interval);
    if (text !== null) {
      const textPx = textWidth(text, FONT_SIZE_EM * em, 'bold');
      const textLeft = Math.max(labelsLeft, Math.min(left, width - textPx));
      const y = claimLane(Math.min(left, textLeft), Math.max(right, textLeft + textPx));
      if (y !== undefined) return { interval, left, right, y, label: { x: textLeft, text } };
    }
    const bareY = claimLane(left, right);
    return bareY === undefined ? [] : { interval, left, right, y: bareY, label: null };
  });
}
