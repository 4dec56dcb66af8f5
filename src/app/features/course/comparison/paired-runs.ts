import { createStore } from 'zustand/vanilla';
import type { Origin } from '../../../../core/simulation/world.js';
import type { CapabilityComparisonRuns } from '../../../../teaching/scenarios/capability-comparisons.js';
import type { Preferences } from '../../../store/state/preferences.js';
import { createRaftarium } from '../../../store/store.js';
import type { FrameCallback, FrameLoop } from '../../../ui/frame-loop.js';
import { collectChartData } from './comparison-chart-data.js';

export const COMPARISON_SIDES = ['without', 'with'] as const;
export type ComparisonSide = (typeof COMPARISON_SIDES)[number];

/** How long a comparison plays in real time, however long its simulated range is. */
const PLAYBACK_DURATION_MS = 9000;

export type PairedRuns = ReturnType<typeof createPairedRuns>;

/** Two runs with one clock. Each has its own store, so the page's views can show it and the user's run stays as it is. */
export function createPairedRuns(origins: CapabilityComparisonRuns, preferences: Preferences) {
  const { from, to, stops } = origins;
  const clock = createStore(() => ({ time: from, playing: false }));
  const { getState: get, setState: set } = clock;

  function createSide(origin: Origin) {
    const raftarium = createRaftarium(origin, preferences);
    const chartData = collectChartData(raftarium.run(), from, to);
    const syncToClock = () => raftarium.seekBy(get().time - raftarium.playhead().time);
    syncToClock();
    clock.subscribe(syncToClock);
    const frames: FrameLoop = {
      add(draw: FrameCallback) {
        draw(raftarium.playhead());
        return clock.subscribe(() => draw(raftarium.playhead()));
      },
    };
    return { raftarium, frames, chartData };
  }

  const sides = { without: createSide(origins.without), with: createSide(origins.with) };
  const stopTimes = COMPARISON_SIDES.flatMap((side) => stops[side].map(({ at }) => at));
  const seek = (time: number) => set({ time: Math.max(from, Math.min(to, time)), playing: false });

  return {
    from,
    to,
    clock,
    sides,
    stops,
    seek,
    toStart: () => seek(from),
    toEnd: () => seek(to),

    /** Plays or pauses. At the end, it starts again. */
    toggle: (): void => {
      const { time, playing } = get();
      set({ playing: !playing, time: time === to ? from : time });
    },

    /** Seeks to the next or previous stop of either scenario, or else to the end or the start. */
    step: (direction: 1 | -1): void => {
      const ahead = stopTimes.filter((at) => Math.sign(at - get().time) === direction);
      seek(direction === 1 ? Math.min(...ahead) : Math.max(...ahead));
    },

    tick(realMs: number): void {
      if (!get().playing) return;
      const time = Math.min(to, get().time + (realMs * (to - from)) / PLAYBACK_DURATION_MS);
      set({ time, playing: time < to });
    },
  };
}
