import type { Moment } from '../../../../core/history/moment.js';
import { isNextEventPast } from '../../../../core/history/run-point.js';
import type { AppState } from '../../../store/state/app-state.js';
import { pausesForAnimations } from '../../../store/playback/visible-highlight.js';
import { HighlightFinder } from '../../../store/playback/highlight-finder.js';
import { HeadlineTimer } from '../../../store/playback/headline-timer.js';
import { StandstillLimit } from '../../../store/playback/standstill-limit.js';
import { headlineInPageLanguage } from '../../../diagrams/headline/page-headline.js';
import { PlaybackPacer } from '../../../store/playback/playback-pacer.js';
import {
  advancePlayhead,
  playheadPositionOn,
  type BranchHistory,
  type PlayedEvent,
  type Playhead,
} from '../../../store/state/playhead.js';
import {
  activeStops,
  isFollowingScenarioStops,
  nextStop,
  playheadPositionAmongStops,
  stopAtSameMoment,
} from '../../../store/playback/scenario-stops.js';
import { stopReadingTimeMs } from '../../../store/playback/stop-reading-time.js';
import type { Raftarium } from '../../../store/store.js';
import type { Language } from '../../../../i18n/languages.js';
import type { PictureView } from './picture-content.js';
import { axisOf, CLOCK_AXIS, type RunAxis } from '../../../../core/history/run-axis.js';
import { storyItemPosition } from '../../../../teaching/scenarios/story-items.js';
import { foldsOf, type Fold } from '../../../store/playback/folds.js';

/** A range of the run's axis, and its speed in simulated ms per ms of the clip. */
export interface ClipTimeRange {
  readonly from: number;
  readonly to: number;
  readonly speed: number;
  /** If several stops share an end of the range, the clip starts or ends on the one nearest to this number. */
  readonly fromStop?: number | undefined;
  readonly toStop?: number | undefined;
}

export interface ClipFrame extends Omit<Playhead, 'moment'> {
  readonly speed: number;
  /** The number of the event whose highlight is being animated, while playback pauses for it. */
  readonly highlightEvent?: number;
  /** The number of events that have happened, where the clock stood still and the time does not tell. */
  readonly events?: number;
  /** True if the frame shows the run paused, as at both ends of a clip. */
  readonly isStill?: boolean;
}

export const MAX_CLIP_SECONDS = 180;
/** How long a clip shows its start and its end. */
const STILL_MS = { start: 1000, end: 2000 } as const;

/** The stops of a bug's demonstration are not saved, so its clip plays as a plain run. */
const withoutDemonstration = (state: AppState): AppState => ({ ...state, modeStack: [] });

/**
 * Lists the frames of a clip, as the page would play them at its speed. During the pause at a scenario stop, one frame
 * repeats.
 */
export function clipFrames(
  raftarium: Raftarium,
  range: ClipTimeRange,
  framesPerSecond: number,
  { subject: view, language }: { readonly subject: PictureView; readonly language: Language },
): readonly ClipFrame[] {
  const { from, to, speed } = range;
  const frameMs = 1000 / framesPerSecond;
  const page = withoutDemonstration(raftarium.store.getState());
  // Pause at stops and speed up between messages only if the clip includes the headline, which explains both.
  const hasStops = view === 'all' && isFollowingScenarioStops({ ...page, tool: null });
  const skipQuiet = hasStops && page.preferences.skipQuiet;
  const state: AppState = {
    ...page,
    speed,
    playing: true,
    tool: null,
    runDescription: hasStops ? page.runDescription : null,
    preferences: { ...page.preferences, language, skipQuiet },
  };
  const folds = foldsOf(page);
  const followsClock = folds.length === 0 && axisOf(page.branch) === CLOCK_AXIS;
  if (!pausesForAnimations(state) && !hasStops && followsClock) {
    const length = Math.floor((to - from) / (frameMs * speed)) + 1;
    return Array.from({ length }, (_, i) => ({ time: from + i * frameMs * speed, speed }));
  }
  const frames: ClipFrame[] = [];
  for (const frame of playFrames(raftarium, state, folds, range, frameMs, view === 'all')) {
    frames.push(frame);
    if (frames.length > MAX_CLIP_SECONDS * framesPerSecond) break;
  }
  return frames;
}

function* playFrames(
  raftarium: Raftarium,
  initial: AppState,
  folds: readonly Fold[],
  { from, to, speed, fromStop = 0, toStop = Infinity }: ClipTimeRange,
  frameMs: number,
  showsHeadline: boolean,
): Generator<ClipFrame> {
  const [run, { id }] = [raftarium.run(), raftarium.branch()];
  const peek = (moment: Moment) => run.peek(id, moment);
  const nextAt = (moment: Moment) => run.nextAt(id, moment);
  const past: BranchHistory = {
    first: () => run.at(id, 0),
    at: (events) => run.at(id, events),
    atTime: (ms) => run.atTime(id, ms),
    peek,
  };
  const highlightFinder = new HighlightFinder(past);
  const pacer = new PlaybackPacer({ ...past, nextAt }, highlightFinder, nextStop, () => folds);
  // Only the page's own language is sure to be loaded.
  const { preferences } = raftarium.store.getState();
  const headlineTimer = new HeadlineTimer(peek, headlineInPageLanguage);
  const standstill = new StandstillLimit();
  let stopNumber = fromStop;
  const stateAt = (at: Playhead): AppState => ({
    ...initial,
    moment: at.moment,
    isAnimatingHighlight: at.highlightProgress !== undefined,
    ...playheadPositionAmongStops(initial, at, () => nextAt(at.moment), stopNumber),
    ...highlightFinder.highlightStateAt(at, undefined, initial),
  });

  const axis = axisOf(initial.branch);
  const positionOf = (at: Playhead): number => playheadPositionOn(axis, at);
  const playheadAt = (position: number): Playhead => {
    const { at: time, events } = axis.pointAt(position);
    return { moment: events === undefined ? past.atTime(time) : run.at(id, events), time };
  };

  let playhead = playheadAt(from);
  const endsByHand = axis.pointAt(to).events !== undefined;
  const [start, end] = [positionOf(playhead), endsByHand ? positionOf(playheadAt(to)) : to];
  const startStop = stateAt(playhead).lastStop;
  while (positionOf(playhead) <= end) {
    const state = stateAt(playhead);
    if (state.isAtStop && state.lastStop !== null) {
      ({ number: stopNumber } = state.lastStop);
      // As with the Play button, there is no pause at the stop where the clip starts.
      const isStart = positionOf(playhead) === start && state.lastStop === startStop;
      const lingerMs = isStart ? 0 : stopReadingTimeMs(state.lastStop, state.preferences.language);
      const still = frameAt({ ...playhead, stopNumber }, speed, axis);
      for (let ms = 0; ms < lingerMs; ms += frameMs) yield still;
      const isAtEnd = positionOf(playhead) === end;
      if (stopAtSameMoment(state, 1) !== null && !(isAtEnd && stopNumber >= toStop)) {
        stopNumber++;
        continue;
      }
      if (lingerMs > 0 && isAtEnd) return;
      playhead = pacer.leaveStop(state, playhead);
    }
    yield frameAt(playhead, speed, axis);
    const stop = nextStop(state);
    const stopAt = stop?.at ?? Infinity;
    const reader = { ...state, preferences };
    if (showsHeadline) headlineTimer.count(reader, playhead.moment, frameMs);
    const stopsAfter = (moment: Moment): boolean =>
      (stop !== null && isNextEventPast(stop, moment.world, nextAt(moment))) ||
      (showsHeadline &&
        headlineTimer.holdsAfter(reader, moment) &&
        standstill.allowsReading(headlineTimer.isEssentialTitleUnread));
    const playEvent = (before: Moment): PlayedEvent => {
      if (stopsAfter(before)) return { moment: before, interruptedBy: 'scenario-stop' };
      const moment = peek(before);
      highlightFinder.addEvent(before, moment);
      return { moment };
    };
    const speeds = standstill.limitHighlights(state, pacer.speedsAt(state, playhead.time));
    const next = advancePlayhead(
      playhead,
      frameMs,
      speeds,
      { nextAt, next: peek },
      playEvent,
      stopsAfter,
    );
    standstill.count(state, playhead, next, frameMs);
    playhead = next.time > stopAt ? { moment: next.moment, time: stopAt } : next;
  }
  if (endsByHand) yield frameAt(playheadAt(to), speed, axis);
}

/** Returns the frames that show the run paused at the start and at the end of a range. */
export function stillFramesOf(
  axis: RunAxis,
  { from, to, speed, fromStop = 0, toStop = Infinity }: ClipTimeRange,
): readonly [start: ClipFrame, end: ClipFrame] {
  const stillAt = (position: number, stopNumber: number): ClipFrame => {
    const { at: time, events } = axis.pointAt(position);
    return { time, speed, stopNumber, isStill: true, ...(events !== undefined && { events }) };
  };
  return [stillAt(from, fromStop), stillAt(to, toStop)];
}

/** Adds a pause before and after the frames of a range. A playing run's headline would not tell where they are. */
export function withStillEnds(
  frames: readonly ClipFrame[],
  axis: RunAxis,
  range: ClipTimeRange,
  framesPerSecond: number,
): readonly ClipFrame[] {
  const hold = (still: ClipFrame, ms: number): readonly ClipFrame[] =>
    Array.from({ length: (ms * framesPerSecond) / 1000 }, () => still);
  const [start, end] = stillFramesOf(axis, range);
  return [...hold(start, STILL_MS.start), ...frames, ...hold(end, STILL_MS.end)];
}

function frameAt({ moment, ...position }: Playhead, speed: number, axis: RunAxis): ClipFrame {
  const { events } = moment.world;
  const isAnimatingHighlight = position.highlightProgress !== undefined;
  return {
    ...position,
    speed,
    ...(isAnimatingHighlight && { highlightEvent: events }),
    ...((axis.hasSlot(events) || axis.hasSlot(events + 1)) && { events }),
  };
}

/**
 * Returns a scenario's default clip range: from the last stop before a position to the first stop at or after it.
 * Returns null if either stop is missing.
 */
export function rangeBetweenStops(
  state: AppState,
  position: number,
): readonly [number, number] | null {
  const stops = isFollowingScenarioStops(withoutDemonstration(state)) ? activeStops(state) : [];
  const positions = stops.map((stop) => storyItemPosition(stop, axisOf(state.branch)));
  const [from, to] = [
    positions.findLast((at) => at < position),
    positions.find((at) => at >= position),
  ];
  return from === undefined || to === undefined ? null : [from, to];
}

/**
 * Chooses among stops that share an end of a range. An end at the playhead shows the current stop. The other end of a
 * default range shows the nearest stop, whereas a selected range includes all of them.
 */
export function stopsAtRangeEnds(
  { lastStop, timeWindow }: AppState,
  [from, to]: readonly [number, number],
  position: number,
): Pick<ClipTimeRange, 'fromStop' | 'toStop'> {
  const stopAt = (end: number): number | undefined =>
    timeWindow === null || end === Math.round(position) ? lastStop?.number : undefined;
  return { fromStop: stopAt(from), toStop: stopAt(to) };
}

/** The default duration of a clip, not counting pauses for highlight animations. */
const DEFAULT_CLIP_MS = 10_000;

/** The default range of a clip at a given speed. `end` is the position at which the run ends. */
export function clipRangeAround(
  position: number,
  end: number,
  speed: number,
): readonly [number, number] {
  const length = DEFAULT_CLIP_MS * speed;
  const from = Math.max(0, Math.min(position - length / 2, end - length));
  return [Math.round(from), Math.round(Math.min(end, from + length))];
}
