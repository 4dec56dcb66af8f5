/* The times and lengths in this file are offsets in the folded drawing. In an active period, one unit is 1 ms. */
import {
  isAnsweredAtOnce,
  type ClientInterval,
} from '../../../teaching/explain/client-intervals.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import type { Folding } from '../timeline/folding.js';

/** Em per ms. At this scale, a message of 10 to 25 ms is legible. */
const EM_PER_MS = 0.25;
/** The picture shrinks to this scale at most, in order to show earlier events. */
const MIN_EM_PER_MS = 0.05;
/** The part before the playhead grows by this factor, so that the scale does not change with every event. */
const PAST_GROWTH = 1.2;
/** The room before the earliest event, for its label and for the timer that caused it. */
const LEAD_IN_MS = 35;
/** Minimum and maximum length of the visible part, in ms. */
const WINDOW_LENGTH_LIMITS_MS = [110, 300] as const;
/** On a slow network, the visible part grows to this many latencies, so that a request and its reply fit. */
const MIN_LATENCIES = 4;
/** The fraction of the visible part that lies before the playhead. */
const PAST_FRACTION = 0.81;
/** That fraction in a run with a request that was answered at once, whose text begins at the playhead. */
export const PAST_FRACTION_BEFORE_TEXT = 0.7;
/** During playback, the picture is rendered again after this many simulated ms. In between, it only slides. */
const RENDER_STEP_MS = 20;
/** The picture extends this many ms beyond its edges, so it can be moved that far. */
export const OVERDRAW_MS = 50;

/** The part of the layout that decides which part of the run is visible. */
export type WindowLayout = Pick<
  SpaceTimeLayout,
  'width' | 'em' | 'latencyMs' | 'pastMs' | 'pastFraction'
>;

/**
 * The part of the run around the playhead, in ms, unless the user zoomed in. With `fitsStory`, the part before the
 * playhead can be shorter than usual, so that a short story fills a wide picture.
 */
export function windowAroundPlayhead(
  time: number,
  { width, em, latencyMs = 0, pastMs = 0, pastFraction = PAST_FRACTION }: WindowLayout,
  fitsStory = false,
): TimeWindow {
  const [min, max] = WINDOW_LENGTH_LIMITS_MS;
  const shortest = Math.max(min, MIN_LATENCIES * latencyMs);
  const usual = Math.max(shortest, Math.min(max, width / (EM_PER_MS * em)));
  // A longer picture needs no more room for messages after the playhead, but a text keeps its width.
  const futureRatio = pastFraction === PAST_FRACTION ? 0 : 1 / pastFraction - 1;
  const past = Math.round(Math.max((fitsStory ? shortest : usual) * pastFraction, pastMs));
  const future = Math.max(usual * (1 - pastFraction), past * futureRatio);
  const from = Math.max(0, time - past);
  return [from, from + past + Math.round(future)];
}

export const pastFractionFor = (intervals: readonly ClientInterval[]): number =>
  intervals.some(isAnsweredAtOnce) ? PAST_FRACTION_BEFORE_TEXT : PAST_FRACTION;

/**
 * Returns how far the picture reaches back from `now`, so that it holds as many of the `starts` as can be read. Returns
 * 0 if none of them is within reach.
 */
export function lengthOfPast(
  now: number,
  starts: readonly number[],
  { width, em, pastFraction = PAST_FRACTION }: WindowLayout,
): number {
  const longest = (pastFraction * width) / (MIN_EM_PER_MS * em);
  const lengths = starts.map((start) => now - start + LEAD_IN_MS);
  if (Math.min(...lengths) > longest) return 0;
  const steps = Math.log(longest / Math.max(...lengths)) / Math.log(PAST_GROWTH);
  return longest / PAST_GROWTH ** Math.max(0, Math.floor(steps));
}

/** True if a window is too long to show every heartbeat and the name of every message. */
export const isLongWindow = ([from, to]: TimeWindow): boolean =>
  to - from > WINDOW_LENGTH_LIMITS_MS[1];

/** The position for which the picture is drawn, in whole ms. */
export function quantizeRenderTime(time: number, playing: boolean): number {
  return playing ? Math.floor(time / RENDER_STEP_MS) * RENDER_STEP_MS : Math.floor(time);
}

/** The position that the playhead can reach before the next picture is drawn. */
export function nextRenderTime(renderTime: number, playing: boolean): number {
  return renderTime + (playing ? RENDER_STEP_MS : 1);
}

/** The whole positions between which a window of offsets is drawn, with its margins. */
export function windowWithOverdraw([from, to]: TimeWindow, folding: Folding): TimeWindow {
  const start = Math.floor(folding.invert(from - OVERDRAW_MS));
  return [Math.max(0, start), Math.ceil(folding.invert(to + OVERDRAW_MS))];
}
