import { useCallback, useLayoutEffect, useState } from 'react';
import { axisOf } from '../../../core/history/run-axis.js';
import { playheadPositionOn, type Playhead } from '../../store/state/playhead.js';
import type { AppState } from '../../store/state/app-state.js';
import { useApp } from '../../ui/app-context.js';
import { skipUnchangedWrites, TEXT_UPDATE_INTERVAL_MS } from '../../ui/frame-loop.js';

/**
 * Returns a number derived from the playhead's position, which also advances between store updates. The component renders
 * again only when the number changes. `select` must be a stable reference.
 */
export function usePlayheadValue(select: (state: AppState, position: number) => number): number {
  const { frames, raftarium } = useApp();
  const { getState } = raftarium.store;
  const valueAt = useCallback(
    (playhead: Playhead) =>
      select(getState(), playheadPositionOn(axisOf(getState().branch), playhead)),
    [getState, select],
  );
  const [value, setValue] = useState(() => valueAt(raftarium.playhead()));
  useLayoutEffect(() => {
    const update = skipUnchangedWrites(setValue);
    return frames.add((playhead) => update(valueAt(playhead)), TEXT_UPDATE_INTERVAL_MS);
  }, [frames, valueAt]);
  return value;
}
