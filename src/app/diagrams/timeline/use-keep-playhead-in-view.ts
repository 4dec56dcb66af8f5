import { useCallback, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';
import { playheadPosition, shiftWindowToInclude, timelineFoldingOf } from './time-window.js';

/**
 * Returns a function for every frame, which keeps the playhead in a zoomed window. If the user looks at another part,
 * that part stays visible until the playhead moves.
 */
export function useKeepPlayheadInView(): (position: number) => void {
  const { raftarium } = useApp();
  // A ref survives a change of layout, which can happen between a seek and the next frame.
  const lastPosition = useRef(playheadPosition(raftarium));
  return useCallback(
    (position) => {
      const state = raftarium.store.getState();
      const { timeWindow } = state;
      if (timeWindow !== null && position !== lastPosition.current) {
        const shifted = shiftWindowToInclude(timeWindow, position, timelineFoldingOf(state));
        if (shifted !== timeWindow) raftarium.setTimeWindow(shifted);
      }
      lastPosition.current = position;
    },
    [raftarium],
  );
}
