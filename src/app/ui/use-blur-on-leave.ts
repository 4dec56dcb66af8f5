import { useEffect } from 'react';
import { useApp } from './app-context.js';

/**
 * Blurs the focused input when the sheet changes, or the page is hidden or unloaded. Some fields save their value on
 * blur, and Escape, Back, a reload or a switch to another app would not fire a blur event.
 */
export function useBlurOnLeave(): void {
  const { raftarium, root } = useApp();
  useEffect(() => {
    const blur = (): void => root.querySelector<HTMLElement>('input:focus')?.blur();
    const unsubscribe = raftarium.store.subscribe((state, before) => {
      if (state.sheet !== before.sheet) blur();
    });
    // These listeners run before those that save the run.
    window.addEventListener('beforeunload', blur);
    window.addEventListener('visibilitychange', blur, true);
    return () => {
      unsubscribe();
      window.removeEventListener('beforeunload', blur);
      window.removeEventListener('visibilitychange', blur, true);
    };
  }, [raftarium, root]);
}
