import { useEffect } from 'react';
import { useApp } from './app-context.js';

/**
 * Blurs the focused input when the sheet changes or the page unloads, so that fields that save on blur keep their
 * value. Escape, Back and a reload would not fire that event.
 */
export function useBlurOnLeave(): void {
  const { raftarium, root } = useApp();
  useEffect(() => {
    const blur = (): void => root.querySelector<HTMLElement>('input:focus')?.blur();
    const unsubscribe = raftarium.store.subscribe((state, before) => {
      if (state.sheet !== before.sheet) blur();
    });
    // `beforeunload` fires before `pagehide`, on which the run is saved.
    window.addEventListener('beforeunload', blur);
    return () => {
      unsubscribe();
      window.removeEventListener('beforeunload', blur);
    };
  }, [raftarium, root]);
}
