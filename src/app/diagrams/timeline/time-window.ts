import type { TimeWindow } from '../../store/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { timelineLengthFor } from './timeline-layout.js';

/** Minimum length of the visible part, in ms. */
const MIN_WINDOW_MS = 40;

/** The visible part of the timeline: the user's choice, or the whole run with room to grow. */
export function effectiveTimeWindow(zoomedWindow: TimeWindow | null, end: number): TimeWindow {
  return zoomedWindow ?? [0, timelineLengthFor(end)];
}

/**
 * Changes the length of the visible part by a factor. `around`, a time in ms, stays in place; by default, that is
 * the playhead.
 */
export function zoomTimeWindow(raftarium: Raftarium, factor: number, around?: number): void {
  const { end, window } = currentWindow(raftarium);
  const [from, to] = window;
  const fullLength = timelineLengthFor(end);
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
  const { end, window } = currentWindow(raftarium);
  const width = window[1] - window[0];
  if (width >= timelineLengthFor(end)) return;
  raftarium.setTimeWindow(clampWindow(window[0] + fraction * width, width, timelineLengthFor(end)));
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
  readonly end: number;
  readonly window: TimeWindow;
} {
  const end = branchEndTime(raftarium);
  return { end, window: effectiveTimeWindow(raftarium.store.getState().timeWindow, end) };
}

function clampWindow(start: number, width: number, fullLength: number): TimeWindow {
  const from = Math.max(0, Math.min(start, fullLength - width));
  return [from, from + width];
}
