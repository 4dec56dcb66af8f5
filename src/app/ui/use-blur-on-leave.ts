import { useEffect } from 'react';
import { useApp } from './app-context.js';

/**
 * Blurs the focused input when the sheet changes or the page unloads. Some fields save their value on blur, and Escape,
 * Back or a reload would not fire a blur event.
 */
export function useBlurOnLeave(): void {
  const { raftarium, root } = useApp();
  useEffect(() => {
    const blur = (): void => root.querySelector<HTMLElement>('input:focus')?.blur();
    const unsubscribe = raftarium.store.subscribe((state, before) => {
      if (state.sheet !== before.sheet) blur();
    });
    // Use `beforeunload`, so that the field is blurred before the run is saved on `pagehide`.
    window.addEventListener('beforeunload', blur);
    return () => {
      unsubscribe();
      window.removeEventListener('beforeunload', blur);
    };
  }, [raftarium, root]);
}
