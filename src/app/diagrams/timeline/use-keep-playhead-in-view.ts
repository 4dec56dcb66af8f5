import { useCallback, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';
import { shiftWindowToInclude } from './time-window.js';

/**
 * Returns a function for every frame, which keeps the playhead in a zoomed window. If the user looks at another part,
 * that part stays visible until the playhead moves.
 */
export function useKeepPlayheadInView(): (time: number) => void {
  const { raftarium } = useApp();
  // A ref survives a change of layout, which can happen between a seek and the next frame.
  const lastTime = useRef(raftarium.playhead().time);
  return useCallback(
    (time) => {
      const { timeWindow } = raftarium.store.getState();
      if (timeWindow !== null && time !== lastTime.current) {
        const shifted = shiftWindowToInclude(timeWindow, time);
        if (shifted !== timeWindow) raftarium.setTimeWindow(shifted);
      }
      lastTime.current = time;
    },
    [raftarium],
  );
}
