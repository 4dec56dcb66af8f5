import { useCallback, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';
import { windowAround } from './window.js';

/**
 * Returns a function for every frame, which keeps the playhead in a zoomed window. If the user looks at another part,
 * that part stays visible until the playhead moves.
 */
export function useInView(): (time: number) => void {
  const { raftarium } = useApp();
  // Outlasts a new layout, which can come between a jump and its frame.
  const last = useRef(raftarium.playhead().time);
  return useCallback(
    (time) => {
      const { window } = raftarium.store.getState();
      if (window !== null && time !== last.current) {
        const around = windowAround(window, time);
        if (around !== window) raftarium.look(around);
      }
      last.current = time;
    },
    [raftarium],
  );
}
