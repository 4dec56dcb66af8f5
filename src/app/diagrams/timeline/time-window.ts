import { lessonProgressOf, type AppState, type TimeWindow } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { activeStops } from '../../store/playback/scenario-stops.js';
import { timelineLengthFor } from './timeline-layout.js';

/** Minimum length of the visible part, in ms. */
const MIN_WINDOW_MS = 40;

/** The length of the whole timeline in ms: the run so far, the stops that are still to come, and room to grow. */
export function fullTimelineLengthMs(state: AppState, time: number): number {
  const last = activeStops(state).at(-1);
  const reached = Math.max(time, state.branch.tip.world.time);
  // A scenario fills the timeline, unless the run has gone past its end.
  if (last?.place === 'end' && reached <= last.at) return Math.max(MIN_WINDOW_MS, last.at);
  return timelineLengthFor(Math.max(reached, last?.at ?? 0));
}

/** The band shows the run up to this time, in ms. A lesson must not reveal what comes next. */
export function revealedUntilMs({ branch, tool }: AppState, time: number): number {
  return lessonProgressOf(tool) === undefined ? Math.max(time, branch.tip.world.time) : time;
}

/**
 * Changes the length of the visible part by a factor. `around`, a time in ms, stays in place; by default, that is
 * the playhead.
 */
export function zoomTimeWindow(raftarium: Raftarium, factor: number, around?: number): void {
  const { fullLength, window } = currentWindow(raftarium);
  const [from, to] = window;
  const width = Math.max(MIN_WINDOW_MS, (to - from) * factor);
  if (width >= fullLength) {
    raftarium.setTimeWindow(null);
    return;
  }
  const pivot = Math.max(from, Math.min(to, around ?? raftarium.playhead().time));
  const start = pivot - ((pivot - from) / (to - from)) * width;
  raftarium.setTimeWindow(clampWindow(start, width, fullLength));
}

/** Moves the visible part by a fraction of its length. */
export function panTimeWindow(raftarium: Raftarium, fraction: number): void {
  const { fullLength, window } = currentWindow(raftarium);
  const width = window[1] - window[0];
  if (width >= fullLength) return;
  raftarium.setTimeWindow(clampWindow(window[0] + fraction * width, width, fullLength));
}

/** Moves the window so that it contains a time, if it does not yet. Runs never begin before 0. */
export function shiftWindowToInclude(window: TimeWindow, time: number): TimeWindow {
  const [from, to] = window;
  const width = to - from;
  if (time >= from && time <= to) return window;
  const start = Math.max(0, time - (time > to ? 0.1 : 0.5) * width);
  return [start, start + width];
}

/** The end of the visible branch so far, in ms. */
export function branchEndTime(raftarium: Raftarium): number {
  return Math.max(raftarium.playhead().time, raftarium.branch().tip.world.time);
}

function currentWindow(raftarium: Raftarium): {
  readonly fullLength: number;
  readonly window: TimeWindow;
} {
  const state = raftarium.store.getState();
  const fullLength = fullTimelineLengthMs(state, raftarium.playhead().time);
  return { fullLength, window: state.timeWindow ?? [0, fullLength] };
}

function clampWindow(start: number, width: number, fullLength: number): TimeWindow {
  const from = Math.max(0, Math.min(start, fullLength - width));
  return [from, from + width];
}
