import { useEffect } from 'react';
import { useApp } from './app-context.js';

/** For fields that save when they lose the focus. Escape, Back and a reload would remove them without that event. */
export function useBlurOnLeave(): void {
  const { raftarium, root } = useApp();
  useEffect(() => {
    const blur = (): void => root.querySelector<HTMLElement>('input:focus')?.blur();
    const unsubscribe = raftarium.store.subscribe((state, before) => {
      if (state.sheet !== before.sheet) blur();
    });
    // Comes before `pagehide`, on which the run is saved.
    window.addEventListener('beforeunload', blur);
    return () => {
      unsubscribe();
      window.removeEventListener('beforeunload', blur);
    };
  }, [raftarium, root]);
}
