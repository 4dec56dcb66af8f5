/* The times in this file are positions on the run's axis. Without events chosen by hand, they are in ms. */
import type { TimeWindow } from '../../store/state/app-state.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/** Em per ms. At this scale, a message of 10 to 25 ms is legible. */
const EM_PER_MS = 0.25;
/** Minimum and maximum length of the visible part, in ms. */
const WINDOW_LENGTH_LIMITS_MS = [110, 300] as const;
/** On a slow network, the visible part grows to this many latencies, so that a request and its reply fit. */
const MIN_LATENCIES = 4;
/** The fraction of the visible part that lies before the playhead. */
const PAST_FRACTION = 0.81;
/** During playback, the picture is rendered again after this many simulated ms. In between, it only slides. */
const RENDER_STEP_MS = 20;
/** The picture extends this many ms beyond its edges, so it can be moved that far. */
export const OVERDRAW_MS = 40;

/** The part of the run around the playhead, in ms, unless the user zoomed in. */
export function windowAroundPlayhead(
  time: number,
  { width, em, latencyMs = 0 }: Pick<SpaceTimeLayout, 'width' | 'em' | 'latencyMs'>,
): TimeWindow {
  const [min, max] = WINDOW_LENGTH_LIMITS_MS;
  const span = Math.round(
    Math.max(min, MIN_LATENCIES * latencyMs, Math.min(max, width / (EM_PER_MS * em))),
  );
  const from = Math.max(0, time - Math.round(span * PAST_FRACTION));
  return [from, from + span];
}

/** The time for which the picture is drawn, in whole ms. */
export function quantizeRenderTime(time: number, playing: boolean): number {
  return playing ? Math.floor(time / RENDER_STEP_MS) * RENDER_STEP_MS : Math.floor(time);
}

/** The earliest time that stays in view until the next picture is drawn, in ms. A label before it would be clipped. */
export function earliestTimeKeptInView(
  renderTime: number,
  playing: boolean,
  layout: Pick<SpaceTimeLayout, 'width' | 'em' | 'latencyMs'>,
): number {
  return windowAroundPlayhead(renderTime + (playing ? RENDER_STEP_MS : 1), layout)[0];
}

/** The visible part with its margins, in whole ms. */
export function windowWithOverdraw([from, to]: TimeWindow): TimeWindow {
  return [Math.max(0, Math.floor(from) - OVERDRAW_MS), Math.ceil(to) + OVERDRAW_MS];
}
