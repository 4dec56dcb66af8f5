import { createStore } from 'zustand/vanilla';
import type { EventTime } from '../../../../core/history/event-age.js';
import { factTrait } from '../../../../core/history/fact-traits.js';
import { Run } from '../../../../core/history/run.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { scaleProgress } from '../../../../core/util/progress-generators.js';
import type { SetupComparison } from '../../../../teaching/comparison/compare-setups.js';
import type {
  BothSides,
  ComparedBranch,
  ComparisonSide,
} from '../../../../teaching/comparison/run-pair.js';
import {
  comparisonForCapability,
  type CapabilityComparisonRuns,
} from '../../../../teaching/scenarios/capability-comparisons.js';
import type { Preferences } from '../../../store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';
import type { FrameCallback, FrameLoop } from '../../../ui/frame-loop.js';
import { collectChartData, type ComparisonChartData } from './comparison-chart-data.js';

/** How long a comparison plays in real time, however long its simulated range is. */
const PLAYBACK_DURATION_MS = 9000;

/** A comparison that comes with the page. Its texts and stops are written by hand. */
export interface PreparedComparison
  extends Omit<CapabilityComparisonRuns, ComparisonSide>, BothSides<ComparedBranch> {
  readonly capability: CapabilityName;
}

/** One of the two runs. It has its own store, so the page's views can show it and the user's run stays as it is. */
interface PairedSide {
  readonly raftarium: Raftarium;
  readonly frames: FrameLoop;
  readonly chartData: ComparisonChartData;
  /** The times on the comparison's clock at which a step stops for this run, in ms. */
  readonly stopTimes: readonly number[];
}

export type PairedRuns = ReturnType<typeof pairRuns>;

/** Collects what the page draws of both runs. Yields its progress from 0 to 1. */
export function* loadPairedRuns(
  compared: PreparedComparison | SetupComparison,
  preferences: Preferences,
): Generator<number, PairedRuns> {
  const { from, to } = compared;
  const charts = {
    without: yield* scaleProgress(collectChartData(compared.without, from, to), 0, 0.5),
    with: yield* scaleProgress(collectChartData(compared.with, from, to), 0.5, 1),
  };
  return pairRuns(compared, charts, preferences);
}

export function preparedComparisonOf(capability: CapabilityName): PreparedComparison {
  const prepared = comparisonForCapability(capability);
  const branchOf = (side: ComparisonSide) => ({
    run: new Run(prepared[side]),
    branch: 0,
    offset: 0,
  });
  return { ...prepared, capability, without: branchOf('without'), with: branchOf('with') };
}

/** The events at which a step stops in a run that has no written stops. It also stops at each action. */
const STOP_KINDS = new Set(['election', 'leader', 'step-down', 'delete', 'install', 'members']);

/** Lists each server's first pre-vote after an action, and its first refusal. Later ones only repeat them. */
function listFirstPreVotes({
  lastMoment,
  window: [from],
}: ComparisonChartData): readonly EventTime[] {
  const seen = new Set<string>();
  return [...lastMoment.feed].filter(({ at, fact, isAutomatic }) => {
    if (factTrait(fact, 'episode') === 'action' && isAutomatic !== true) seen.clear();
    if (at < from || (fact.kind !== 'pre-vote-started' && fact.kind !== 'pre-vote-refused'))
      return false;
    const key = `${fact.kind} ${'candidate' in fact ? fact.candidate : fact.node}`;
    return !seen.has(key) && seen.add(key);
  });
}

function listStopTimes(data: ComparisonChartData): readonly number[] {
  const { events, marks, offset, lastMoment } = data;
  const answers = [...lastMoment.record.calls.ended].flatMap((call) =>
    call.isAutomatic ? [] : call.end,
  );
  const news = [
    ...events.filter(({ kind }) => STOP_KINDS.has(kind)),
    ...listFirstPreVotes(data),
    ...answers,
    ...lastMoment.safety.violations,
  ];
  return [...marks.map(({ at }) => at), ...news.map(({ at }) => at - offset)];
}

/** Gives two runs one clock. */
function pairRuns(
  compared: PreparedComparison | SetupComparison,
  charts: BothSides<ComparisonChartData>,
  preferences: Preferences,
) {
  const { from, to } = compared;
  const clock = createStore(() => ({ time: from, playing: false }));
  const { getState: get, setState: set } = clock;

  function createSide(side: ComparisonSide): PairedSide {
    const { run, branch, offset } = compared[side];
    const raftarium = createRaftarium(run.origin, preferences);
    raftarium.openRun(run, branch, { moment: run.at(branch, 0), time: 0 }, null);
    function syncToClock(): void {
      const time = get().time + offset;
      // Only playback steps through the events. A jump starts from the nearest checkpoint.
      if (!get().playing) raftarium.seekTime(time);
      raftarium.seekBy(time - raftarium.playhead().time);
    }
    syncToClock();
    clock.subscribe(syncToClock);
    const frames: FrameLoop = {
      add(draw: FrameCallback) {
        draw(raftarium.playhead());
        return clock.subscribe(() => draw(raftarium.playhead()));
      },
    };
    const chartData = charts[side];
    const times =
      'capability' in compared
        ? compared.stops[side].map(({ at }) => at)
        : listStopTimes(chartData);
    return { raftarium, frames, chartData, stopTimes: times.filter((at) => from < at && at < to) };
  }

  const sides = { without: createSide('without'), with: createSide('with') };
  const stopTimes = [...sides.without.stopTimes, ...sides.with.stopTimes].toSorted((a, b) => a - b);
  const seek = (time: number) => set({ time: Math.max(from, Math.min(to, time)), playing: false });

  return {
    compared,
    from,
    to,
    clock,
    sides,
    seek,
    toStart: () => seek(from),
    toEnd: () => seek(to),

    /** Plays or pauses. At the end, it starts again. */
    toggle: (): void => {
      const { time, playing } = get();
      set({ playing: !playing, time: time === to ? from : time });
    },

    /** Seeks to the next or previous stop of either run, or else to the end or the start. */
    step: (direction: 1 | -1): void => {
      const { time } = get();
      if (direction === 1) seek(stopTimes.find((at) => at > time) ?? to);
      else seek(stopTimes.findLast((at) => at < time) ?? from);
    },

    tick(realMs: number): void {
      if (!get().playing) return;
      const time = Math.min(to, get().time + (realMs * (to - from)) / PLAYBACK_DURATION_MS);
      set({ time, playing: time < to });
    },
  };
}
