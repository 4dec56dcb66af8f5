import { createStore } from 'zustand/vanilla';
import type { Origin } from '../../../core/simulation/world.js';
import type { Preferences } from '../../store/preferences.js';
import { createRaftarium } from '../../store/store.js';
import type { Draw, Frames } from '../../ui/frame-loop.js';
import { storyOf } from './story.js';

export const SIDES = ['without', 'with'] as const;
export type Side = (typeof SIDES)[number];

interface Runs extends Readonly<Record<Side, Origin>> {
  /** The time range that is shown, in ms. */
  readonly from: number;
  readonly to: number;
}

/** In real time, however long the simulated range is. */
const LASTS = 9000;

export type Duet = ReturnType<typeof createDuet>;

/** Two runs with one clock. Each has its own store, so the page's views can show it and the user's run stays as it is. */
export function createDuet(runs: Runs, preferences: Preferences) {
  const { from, to } = runs;
  const clock = createStore(() => ({ time: from, playing: false }));
  const { getState: get, setState: set } = clock;

  function halfOf(origin: Origin) {
    const raftarium = createRaftarium(origin, preferences);
    const story = storyOf(raftarium.run(), from, to);
    const follow = () => raftarium.moveBy(get().time - raftarium.playhead().time);
    follow();
    clock.subscribe(follow);
    const frames: Frames = {
      add(draw: Draw) {
        draw(raftarium.playhead());
        return clock.subscribe(() => draw(raftarium.playhead()));
      },
    };
    return { raftarium, frames, story };
  }

  const halves = { without: halfOf(runs.without), with: halfOf(runs.with) };
  const stops = SIDES.flatMap((side) => halves[side].story.stops);
  const seek = (time: number) => set({ time: Math.max(from, Math.min(to, time)), playing: false });

  return {
    from,
    to,
    clock,
    halves,
    seek,
    toStart: () => seek(from),
    toEnd: () => seek(to),

    /** Plays or pauses. At the end, it starts again. */
    toggle: (): void => {
      const { time, playing } = get();
      set({ playing: !playing, time: time === to ? from : time });
    },

    /** Goes to the nearest time at which something is marked in either run. */
    step: (direction: 1 | -1): void => {
      const ahead = stops.filter((at) => Math.sign(at - get().time) === direction);
      seek(direction === 1 ? Math.min(...ahead) : Math.max(...ahead));
    },

    tick(realMs: number): void {
      if (!get().playing) return;
      const time = Math.min(to, get().time + (realMs * (to - from)) / LASTS);
      set({ time, playing: time < to });
    },
  };
}
