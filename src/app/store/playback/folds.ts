/*
 * A fold is a quiet stretch that the page shortens. Steps, playback, clips, the timeline and Space-time all get their
 * folds from here. All times are in ms.
 */
import { shallow } from 'zustand/vanilla/shallow';
import type { Activity, QuietStretch } from '../../../core/history/activity.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { AppState } from '../state/app-state.js';
import { activeStops, departureFromScript, outlineOf } from './scenario-stops.js';

export type Fold = QuietStretch;
type TimeRange = readonly [from: number, to: number];
export type FoldingState = Pick<
  AppState,
  'branch' | 'preferences' | 'runDescription' | 'modeStack' | 'liveSource'
>;

/** A fold ends this long before a stop, so that the heartbeats that lead to the stop are shown. */
const BEFORE_STOP_MS = 100;

/**
 * Lists the parts of a run that are shown in full, in order of their start. Those are its stops, and any part that an
 * author scripted instead of recording it, because a wait in a script is intended.
 */
export function unfoldedRangesOf(state: FoldingState): readonly TimeRange[] {
  const { branch, preferences, runDescription } = state;
  if (!preferences.skipQuiet) return [[0, Infinity]];
  const [lesson, outline] = [runDescription?.lesson, outlineOf(state)];
  const isScriptedLesson = lesson?.parts[lesson.part]?.run.branches.every(
    ({ events }) => events === 0,
  );
  if (isScriptedLesson) return [[0, branch.actions[0]?.timed.at ?? Infinity]];
  if (outline === undefined) return [];
  const departureAt = departureFromScript(outline, branch)?.timed.at ?? Infinity;
  const scripted: TimeRange = [
    outline.recordedUntil,
    Math.min(departureAt, outline.stops.at(-1)?.at ?? 0),
  ];
  return [scripted, ...activeStops(state).map(({ at }): TimeRange => [at - BEFORE_STOP_MS, at])]
    .filter(([from, to]) => from < to)
    .toSorted((a, b) => a[0] - b[0]);
}

const NO_FOLDS: readonly Fold[] = [];

/** The lists are held weakly. A run keeps many past moments, and would otherwise keep a whole list for each of them. */
const cache = new WeakMap<
  Activity['quietStretches'],
  { readonly bounds: readonly number[]; readonly folds: WeakRef<readonly Fold[]> }
>();

/** Lists the folds of the current branch in order. The list is the same object until a fold begins or ends. */
export function foldsOf(state: FoldingState): readonly Fold[] {
  const { quietStretches } = state.branch.tip.activity;
  if (quietStretches.length === 0) return NO_FOLDS;
  const ranges = unfoldedRangesOf(state);
  const [cached, bounds] = [cache.get(quietStretches), ranges.flat()];
  const known = cached?.folds.deref();
  if (known !== undefined && shallow(cached?.bounds, bounds)) return known;
  const parts = ranges.reduce(
    (rest, range) => rest.flatMap((fold) => partsOutside(range, fold)),
    [...quietStretches],
  );
  const folds = parts.length === 0 ? NO_FOLDS : parts;
  cache.set(quietStretches, { bounds, folds: new WeakRef(folds) });
  return folds;
}

function partsOutside([from, to]: TimeRange, fold: Fold): readonly Fold[] {
  const before = { ...fold, causeAt: Math.min(fold.causeAt, from), to: Math.min(fold.to, from) };
  const after = { ...fold, newsAt: Math.max(fold.newsAt, to), from: Math.max(fold.from, to + 1) };
  return [before, { ...after, causeAt: Math.max(after.from, after.causeAt) }].filter(
    (part) => part.from < part.to,
  );
}

/** Returns the first fold whose repetitions go on after a time. */
export const findFoldEndingAfter = (folds: readonly Fold[], time: number): Fold | undefined =>
  folds[binarySearch(0, folds.length, (i) => folds[i]!.causeAt > time)];
