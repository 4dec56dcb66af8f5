/* A window is a range of positions on the run's axis. It is zoomed and moved by offsets, which follow the drawing. */
import { axisOf, type RunAxis } from '../../../core/history/run-axis.js';
import type { Branch } from '../../../core/history/run-source.js';
import { playheadPositionOn } from '../../store/state/playhead.js';
import type { AppState, TimeWindow } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { activeStops } from '../../store/playback/scenario-stops.js';
import { storyItemPosition } from '../../../teaching/scenarios/story-items.js';
import { hidesFuture } from './hidden-future.js';
import { timelineLengthFor } from './timeline-layout.js';
import { timelineFolding, type Folding } from './folding.js';
import { foldsOf, type Fold } from '../../store/playback/folds.js';

/** Minimum length of the visible part, in ms. */
const MIN_WINDOW_MS = 40;

const tipPositionOf = (branch: Branch): number =>
  axisOf(branch).positionOf(branch.tip.world.time, branch.tip.world.events);

export const playheadPosition = (raftarium: Raftarium): number =>
  playheadPositionOn(axisOf(raftarium.branch()), raftarium.playhead());

const cache = new WeakMap<
  readonly Fold[],
  { readonly axis: RunAxis; readonly until: number; readonly folding: Folding }
>();

/** Returns the timeline's folding up to a time in ms. It is the same object for as long as the folds are. */
export function timelineFoldingOf(state: AppState, until = state.zoomedAt): Folding {
  const [folds, axis] = [foldsOf(state), axisOf(state.branch)];
  const cached = cache.get(folds);
  if (cached?.axis === axis && cached.until === until) return cached.folding;
  const folding = timelineFolding(folds, axis, until);
  cache.set(folds, { axis, until, folding });
  return folding;
}

/** The folded length of the whole timeline: the run so far, the stops that are still to come, and room to grow. */
export function fullTimelineLength(
  state: AppState,
  position: number,
  folding = timelineFoldingOf(state),
): number {
  const axis = axisOf(state.branch);
  const last = activeStops(state).at(-1);
  const lastStop = last === undefined ? 0 : storyItemPosition(last, axis);
  const reached = Math.max(position, tipPositionOf(state.branch));
  // A scenario fills the timeline, unless the run has gone past its end.
  if (last?.place === 'end' && reached <= lastStop)
    return Math.max(MIN_WINDOW_MS, folding(lastStop));
  return timelineLengthFor(folding(Math.max(reached, lastStop)), axis.standstills.length > 0);
}

/** The band shows the run up to this position. */
export function revealedUntil(state: AppState, position: number): number {
  return hidesFuture(state) ? position : Math.max(position, tipPositionOf(state.branch));
}

/** The folding that the timeline has once it is zoomed. */
function zoomedFoldingOf({ store, endTime }: Raftarium): Folding {
  const state = store.getState();
  return timelineFoldingOf(state, Math.min(state.zoomedAt, endTime()));
}

/**
 * Changes the drawn length of the visible part by a factor. The offset `around` stays in place; by default, that is
 * the playhead's.
 */
export function zoomTimeWindow(
  raftarium: Raftarium,
  factor: number,
  around?: number,
  folding = zoomedFoldingOf(raftarium),
): void {
  const { fullLength, from, to } = currentOffsets(raftarium, folding);
  const width = Math.max(MIN_WINDOW_MS, (to - from) * factor);
  if (width >= fullLength) {
    raftarium.setTimeWindow(null);
    return;
  }
  const pivot = Math.max(from, Math.min(to, around ?? folding(playheadPosition(raftarium))));
  const start = pivot - ((pivot - from) / (to - from)) * width;
  raftarium.setTimeWindow(windowAt(Math.min(start, fullLength - width), width, folding));
}

/** Moves the visible part by a fraction of its drawn length. */
export function panTimeWindow(
  raftarium: Raftarium,
  fraction: number,
  folding = zoomedFoldingOf(raftarium),
): void {
  const { fullLength, from, to } = currentOffsets(raftarium, folding);
  const width = to - from;
  if (width >= fullLength) return;
  const start = from + fraction * width;
  raftarium.setTimeWindow(windowAt(Math.min(start, fullLength - width), width, folding));
}

/** Moves the window so that it contains a position, if it does not yet. */
export function shiftWindowToInclude(
  window: TimeWindow,
  position: number,
  folding: Folding,
): TimeWindow {
  const [from, to] = window;
  if (position >= from && position <= to) return window;
  const width = Math.max(MIN_WINDOW_MS, folding(to) - folding(from));
  return windowAt(folding(position) - (position > to ? 0.1 : 0.5) * width, width, folding);
}

/** The end of the visible branch so far. */
export function branchEndPosition(raftarium: Raftarium): number {
  return Math.max(playheadPosition(raftarium), tipPositionOf(raftarium.branch()));
}

/** Returns the offsets of the timeline's end and of the visible part. */
function currentOffsets(
  raftarium: Raftarium,
  folding: Folding,
): { readonly fullLength: number; readonly from: number; readonly to: number } {
  const state = raftarium.store.getState();
  const fullLength = fullTimelineLength(state, playheadPosition(raftarium), folding);
  const [from = 0, to = fullLength] = state.timeWindow?.map(folding) ?? [];
  return { fullLength, from, to };
}

/** Returns the window that starts at an offset, but not before the run does. */
export function windowAt(offset: number, width: number, folding: Folding): TimeWindow {
  const from = Math.max(0, offset);
  return [Math.max(0, folding.invert(from)), folding.invert(from + width)];
}
