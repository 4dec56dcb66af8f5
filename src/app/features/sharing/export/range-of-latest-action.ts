import { axisOf } from '../../../../core/history/run-axis.js';
import { binarySearch } from '../../../../core/util/binary-search.js';
import { timelineFoldingOf } from '../../../diagrams/timeline/time-window.js';
import type { AppState, TimeWindow } from '../../../store/state/app-state.js';
import { rangeMadeByHand } from './range-by-hand.js';

/** A clip begins this many simulated ms before the action, and ends this many after the last message of its outcome. */
const MARGIN_MS = { before: 10, after: 30 } as const;
/** The longest suggested clip in real ms, not counting pauses for highlight animations. */
const MAX_CLIP_MS = 60_000;

/**
 * Returns the part of the axis from the latest action before the playhead to the last news before the next action. If
 * there has been no action, it begins with the run. Returns null if the part would play too long at `speed`, as it does
 * with random faults.
 */
export function rangeOfLatestAction(state: AppState, speed: number): TimeWindow | null {
  const { branch, moment } = state;
  const { periods } = branch.tip.activity;
  const axis = axisOf(branch);
  const index = branch.actions.findLastIndex(({ after }) => after < moment.world.events);
  const [action, next] = [branch.actions[index], branch.actions[index + 1]];
  const lastEvent = next?.after ?? Infinity;
  const count = binarySearch(0, periods.length, (i) => periods.at(i + 1).firstEvent > lastEvent);
  if (count === 0) return null;
  const start = action === undefined ? 0 : axis.positionOf(action.timed.at, action.after + 1);
  const from = rangeMadeByHand(axis, start)?.[0] ?? Math.max(0, start - MARGIN_MS.before);
  const to = axis.positionOf(periods.at(count).to) + MARGIN_MS.after;
  const folding = timelineFoldingOf(state);
  return (folding(to) - folding(from)) / speed > MAX_CLIP_MS ? null : [from, to];
}
