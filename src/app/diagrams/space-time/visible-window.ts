/* The times in this file are positions on the run's axis. Without events chosen by hand, they are in ms. */
import { axisOf, SLOT_LENGTH } from '../../../core/history/run-axis.js';
import {
  findRelatedRequests,
  isAnsweredAtOnce,
  type ClientInterval,
} from '../../../teaching/explain/client-intervals.js';
import type { AppState, TimeWindow } from '../../store/state/app-state.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/** Em per ms. At this scale, a message of 10 to 25 ms is legible. */
const EM_PER_MS = 0.25;
/** The picture shrinks to this scale at most, in order to show the beginning of a write or an election. */
const MIN_EM_PER_MS = 0.06;
/** The part before the playhead grows in steps of this length, so that the scale does not change with every event. */
const PAST_STEP_MS = 50;
/** The number of a run's newest facts in which that beginning is looked for. */
const MAX_FACTS_SEARCHED = 300;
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
export const OVERDRAW_MS = 40;

/** The part of the layout that decides which part of the run is visible. */
type WindowLayout = Pick<SpaceTimeLayout, 'width' | 'em' | 'latencyMs' | 'pastMs' | 'pastFraction'>;

/** The part of the run around the playhead, in ms, unless the user zoomed in. */
export function windowAroundPlayhead(
  time: number,
  { width, em, latencyMs = 0, pastMs = 0, pastFraction = PAST_FRACTION }: WindowLayout,
): TimeWindow {
  const [min, max] = WINDOW_LENGTH_LIMITS_MS;
  const usual = Math.max(min, MIN_LATENCIES * latencyMs, Math.min(max, width / (EM_PER_MS * em)));
  const span = Math.round(Math.max(usual, pastMs / pastFraction));
  const from = Math.max(0, time - Math.round(span * pastFraction));
  return [from, from + span];
}

export const pastFractionFor = (intervals: readonly ClientInterval[]): number =>
  intervals.some(isAnsweredAtOnce) ? PAST_FRACTION_BEFORE_TEXT : PAST_FRACTION;

/**
 * While the run is paused, returns how far the picture reaches back. It holds the latest request or election, and the
 * requests that are related to it, as far as they fit.
 */
export function lengthSinceLatestStart(
  { playing, branch, moment: { feed, world } }: AppState,
  { width, em, pastFraction = PAST_FRACTION }: WindowLayout,
  intervals: readonly ClientInterval[],
): number {
  if (playing) return 0;
  const start = feed
    .slice(Math.max(1, feed.length - MAX_FACTS_SEARCHED))
    .findLast(({ fact }) => fact.kind === 'client-asked' || fact.kind === 'election-started');
  if (start === undefined) return 0;
  const axis = axisOf(branch);
  const now = axis.positionOf(world.time, world.events);
  const latest = axis.positionOf(start.at, start.event);
  const request = intervals.findLast(({ from }) => from === latest);
  const related = request === undefined ? [] : findRelatedRequests(request, intervals);
  const lengths = [latest, ...related.map(({ from }) => from)].map(
    (from) => Math.ceil((now - from + 2 * SLOT_LENGTH) / PAST_STEP_MS) * PAST_STEP_MS,
  );
  const longest = (pastFraction * width) / (MIN_EM_PER_MS * em);
  return Math.max(0, ...lengths.filter((length) => length <= longest));
}

/** The time for which the picture is drawn, in whole ms. */
export function quantizeRenderTime(time: number, playing: boolean): number {
  return playing ? Math.floor(time / RENDER_STEP_MS) * RENDER_STEP_MS : Math.floor(time);
}

/** The earliest time that stays in view until the next picture is drawn, in ms. A label before it would be clipped. */
export function earliestTimeKeptInView(
  renderTime: number,
  playing: boolean,
  layout: WindowLayout,
): number {
  return windowAroundPlayhead(renderTime + (playing ? RENDER_STEP_MS : 1), layout)[0];
}

/** The visible part with its margins, in whole ms. */
export function windowWithOverdraw([from, to]: TimeWindow): TimeWindow {
  return [Math.max(0, Math.floor(from) - OVERDRAW_MS), Math.ceil(to) + OVERDRAW_MS];
}
