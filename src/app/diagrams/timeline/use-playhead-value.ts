import { useLayoutEffect, useState } from 'react';
import type { AppState } from '../../store/state/app-state.js';
import { useApp } from '../../ui/app-context.js';
import { skipUnchangedWrites, TEXT_UPDATE_INTERVAL_MS } from '../../ui/frame-loop.js';

/**
 * Returns a number derived from the playhead's time, which also advances between store updates. The component renders
 * again only when the number changes. `select` must be a stable reference.
 */
export function usePlayheadValue(select: (state: AppState, time: number) => number): number {
  const { frames, raftarium } = useApp();
  const { getState } = raftarium.store;
  const [value, setValue] = useState(() => select(getState(), raftarium.playhead().time));
  useLayoutEffect(() => {
    const update = skipUnchangedWrites(setValue);
    return frames.add(({ time }) => update(select(getState(), time)), TEXT_UPDATE_INTERVAL_MS);
  }, [frames, getState, select]);
  return value;
}
