import { useEffect, useEffectEvent } from 'react';

/** Calls a function after another tab has saved something, so that the user does not edit an old copy of it. */
export function useOnSaveInOtherTab(onSave: () => void): void {
  const listener = useEffectEvent(onSave);
  useEffect(() => {
    window.addEventListener('storage', listener);
    return () => window.removeEventListener('storage', listener);
  }, []);
}
