import type { Activity, ActivePeriod } from '../../../core/history/activity.js';
import { axisOf } from '../../../core/history/run-axis.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import { foldsOf, unfoldedRangesOf, type FoldingState } from '../../store/playback/folds.js';
import type { AppState, TimeWindow } from '../../store/state/app-state.js';
import { currentStoryStart, electionsAround } from './current-story.js';
import { followedOffset, foldSpaceTime, type SpaceTimeFolding } from './space-time-folding.js';
import { lengthOfPast, windowAroundPlayhead, type WindowLayout } from './visible-window.js';

/** The part of the run that Space-time shows, and how it is folded. */
export interface SpaceTimeView extends SpaceTimeFolding {
  /** The offsets of the picture's edges. */
  readonly shown: TimeWindow;
  /** Returns those offsets for a playhead at another position nearby. */
  readonly shownAt: (position: number) => TimeWindow;
}

export type SpaceTimeViewState = FoldingState & Pick<AppState, 'timeWindow' | 'zoomedAt'>;

/** A picture that shows messages has fewer active periods and folds than this on each side of the playhead. */
const NEARBY_PERIODS = 100;
/** The picture reaches back over at most this many events with news, because more cannot be read. */
const MAX_EVENTS = 110;
/** Events chosen by hand do not overlap, and many of them have a label. */
const EM_PER_EVENT_BY_HAND = 2;

/**
 * Chooses the view for a playhead at a position: the user's zoom, or else the current story. During a fold, and among
 * events chosen by hand, the view holds all the latest events that can be read.
 */
export function spaceTimeViewOf(
  state: SpaceTimeViewState,
  layout: WindowLayout,
  position: number,
): SpaceTimeView {
  const { branch, timeWindow, zoomedAt } = state;
  const axis = axisOf(branch);
  const { periods } = branch.tip.activity;
  const startOf = ({ from, firstEvent }: ActivePeriod): number => axis.positionOf(from, firstEvent);
  const centre = timeWindow === null ? position : timeWindow[1];
  const begun = binarySearch(0, periods.length, (i) => startOf(periods.at(i + 1)) > centre);
  const folds = foldsOf(state);
  const passed = binarySearch(0, folds.length, (i) => axis.positionOf(folds[i]!.from) > centre);
  const parts = {
    periods: periods.slice(begun - NEARBY_PERIODS, begun + NEARBY_PERIODS),
    folds:
      timeWindow === null
        ? folds.slice(Math.max(0, passed - NEARBY_PERIODS), passed + NEARBY_PERIODS)
        : folds,
    unfolded: unfoldedRangesOf(state),
    // Without folds, the user expects an even time axis.
    elections: state.preferences.skipQuiet
      ? electionsAround(branch.tip.record, axis, centre, branch.tip.world.settings.latency[1])
      : [],
  };
  const now = Math.min(zoomedAt, Math.max(branch.tip.world.time, axis.pointAt(position).at));
  const folded = foldSpaceTime(parts, axis, now);
  const { folding } = folded;
  const isByHand = axis.pointAt(position).events !== undefined;
  const maxEvents = isByHand ? layout.width / (EM_PER_EVENT_BY_HAND * layout.em) : MAX_EVENTS;
  const starts = readablePeriods(periods, begun, maxEvents).map((period) =>
    folding(startOf(period)),
  );
  const { at: time } = axis.pointAt(position);
  const isQuiet = parts.folds.some(({ from, causeAt }) => from <= time && time < causeAt);
  const story = isByHand || isQuiet ? null : currentStoryStart(branch.tip.feed, axis, position);
  const held = story === null ? starts : [Math.max(folding(story), starts.at(-1) ?? 0)];
  const pastMs = lengthOfPast(followedOffset(folded, position), held, layout);
  const fitsStory = story !== null && pastMs > 0;
  const shownAt = (at: number): TimeWindow =>
    timeWindow === null
      ? windowAroundPlayhead(followedOffset(folded, at), { ...layout, pastMs }, fitsStory)
      : [folding(timeWindow[0]), folding(timeWindow[1])];
  return { ...folded, shown: shownAt(position), shownAt };
}

/**
 * Lists the last of the first `count` periods that are not too many for one picture, newest first. Two always
 * count, so that a read appears with the write before it.
 */
function readablePeriods(
  periods: Activity['periods'],
  count: number,
  maxEvents: number,
): readonly ActivePeriod[] {
  let events = 0;
  return periods
    .slice(count - NEARBY_PERIODS, count)
    .toReversed()
    .filter(
      ({ firstEvent, lastEvent }, i) =>
        (events += lastEvent - firstEvent + 1) <= maxEvents || i < 2,
    );
}
