/*
 * A fold is a quiet stretch or a long wait that the page shortens. Steps, playback, clips, the timeline and Space-time
 * all get their folds from here. All times are in ms.
 */
import { shallow } from 'zustand/vanilla/shallow';
import type { Activity, QuietStretch } from '../../../core/history/activity.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import type { AppState } from '../state/app-state.js';
import { activeStops, departureFromScript, outlineOf } from './scenario-stops.js';

export interface Fold extends QuietStretch {
  /** Set for a long wait, whose end is known before the run has reached it. */
  readonly isWait?: true;
}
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
type FoldCache = WeakMap<
  object,
  { readonly inputs: readonly unknown[]; readonly folds: WeakRef<readonly Fold[]> }
>;
const [quietCache, allCache]: readonly [FoldCache, FoldCache] = [new WeakMap(), new WeakMap()];

/** Returns the parts of some folds that lie outside `unfoldedRangesOf`. `list` is called only if an input has changed. */
function cachedFolds(
  cache: FoldCache,
  state: FoldingState,
  [key, ...others]: readonly [object, ...object[]],
  list: () => readonly Fold[],
): readonly Fold[] {
  const ranges = unfoldedRangesOf(state);
  const [cached, inputs] = [cache.get(key), [...others, ...ranges.flat()]];
  const known = cached?.folds.deref();
  if (known !== undefined && shallow(cached?.inputs, inputs)) return known;
  const parts = withoutRanges(list(), ranges);
  const folds = parts.length === 0 ? NO_FOLDS : parts;
  cache.set(key, { inputs, folds: new WeakRef(folds) });
  return folds;
}

/** Lists only the folds of quiet stretches. Steps use these, because a step passes a wait anyway. */
export function quietFoldsOf(state: FoldingState): readonly Fold[] {
  const { quietStretches } = state.branch.tip.activity;
  if (quietStretches.length === 0) return NO_FOLDS;
  return cachedFolds(quietCache, state, [quietStretches], () => [...quietStretches]);
}

/** Lists the folds of the current branch in order. The list is the same object until a fold begins or ends. */
export function foldsOf(state: FoldingState): readonly Fold[] {
  const { activity } = state.branch.tip;
  if (activity.longWaits.length === 0 || !foldsWaits(state)) return quietFoldsOf(state);
  const { longWaits, quietStretches } = activity;
  return cachedFolds(allCache, state, [longWaits, quietStretches], () => mergeFolds(activity));
}

/** A lesson or a challenge leaves the learner its time to act, and the timers of real servers are only estimated. */
const foldsWaits = ({ branch, runDescription }: FoldingState): boolean =>
  !branch.tip.isObserved &&
  (runDescription === null || !(runDescription.lesson || hasChallengeGoal(runDescription)));

/** Lists the waits and the quiet stretches in order. A time that belongs to both is left to the wait. */
function mergeFolds({ longWaits, quietStretches }: Activity): readonly Fold[] {
  const waits = [...longWaits].map((wait): Fold => ({ ...wait, causeAt: wait.to, isWait: true }));
  const waitByNews = new Map(waits.map((wait) => [wait.newsAt, wait]));
  const quiet = [...quietStretches].flatMap((stretch) => {
    const wait = waitByNews.get(stretch.newsAt);
    return wait === undefined ? stretch : partsOutside([wait.from, wait.to], stretch);
  });
  return [...waits, ...quiet].toSorted((a, b) => a.from - b.from);
}

const withoutRanges = (folds: readonly Fold[], ranges: readonly TimeRange[]): readonly Fold[] =>
  ranges.reduce((rest, range) => rest.flatMap((fold) => partsOutside(range, fold)), folds);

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
