/* The positions and lengths in this file are on the run's axis. Without events chosen by hand, they are in ms. */
import { axisOf } from '../../../core/history/run-axis.js';
import type { Branch } from '../../../core/history/run-source.js';
import { playheadPositionOn } from '../../store/state/playhead.js';
import { lessonProgressOf, type AppState, type TimeWindow } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { activeStops } from '../../store/playback/scenario-stops.js';
import { storyItemPosition } from '../../../teaching/story/story-items.js';
import { timelineLengthFor } from './timeline-layout.js';

/** Minimum length of the visible part, in ms. */
const MIN_WINDOW_MS = 40;

const tipPositionOf = (branch: Branch): number =>
  axisOf(branch).positionOf(branch.tip.world.time, branch.tip.world.events);

export const playheadPosition = (raftarium: Raftarium): number =>
  playheadPositionOn(axisOf(raftarium.branch()), raftarium.playhead());

/** The length of the whole timeline: the run so far, the stops that are still to come, and room to grow. */
export function fullTimelineLength(state: AppState, position: number): number {
  const axis = axisOf(state.branch);
  const last = activeStops(state).at(-1);
  const lastStop = last === undefined ? 0 : storyItemPosition(last, axis);
  const reached = Math.max(position, tipPositionOf(state.branch));
  // A scenario fills the timeline, unless the run has gone past its end.
  if (last?.place === 'end' && reached <= lastStop) return Math.max(MIN_WINDOW_MS, lastStop);
  return timelineLengthFor(Math.max(reached, lastStop), axis.standstills.length > 0);
}

/** The band shows the run up to this position. A lesson must not reveal what comes next. */
export function revealedUntil({ branch, tool }: AppState, position: number): number {
  return lessonProgressOf(tool) === undefined
    ? Math.max(position, tipPositionOf(branch))
    : position;
}

/**
 * Changes the length of the visible part by a factor. The position `around` stays in place; by default, that is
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
  const pivot = Math.max(from, Math.min(to, around ?? playheadPosition(raftarium)));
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

/** Moves the window so that it contains a position, if it does not yet. Runs never begin before 0. */
export function shiftWindowToInclude(window: TimeWindow, position: number): TimeWindow {
  const [from, to] = window;
  const width = to - from;
  if (position >= from && position <= to) return window;
  const start = Math.max(0, position - (position > to ? 0.1 : 0.5) * width);
  return [start, start + width];
}

/** The end of the visible branch so far. */
export function branchEndPosition(raftarium: Raftarium): number {
  return Math.max(playheadPosition(raftarium), tipPositionOf(raftarium.branch()));
}

function currentWindow(raftarium: Raftarium): {
  readonly fullLength: number;
  readonly window: TimeWindow;
} {
  const state = raftarium.store.getState();
  const fullLength = fullTimelineLength(state, playheadPosition(raftarium));
  return { fullLength, window: state.timeWindow ?? [0, fullLength] };
}

function clampWindow(start: number, width: number, fullLength: number): TimeWindow {
  const from = Math.max(0, Math.min(start, fullLength - width));
  return [from, from + width];
}
