import { useEffect, useState } from 'react';

/** True if the page has been idle since it opened. */
let hasBeenIdle = false;

/** Maximum delay in ms. Some browsers never report that a frame is idle. */
const IDLE_TIMEOUT_MS = 500;

export function runWhenIdle(callback: () => void): void {
  if ('requestIdleCallback' in window) requestIdleCallback(callback, { timeout: IDLE_TIMEOUT_MS });
  else setTimeout(callback);
}

/** True if the page has been idle since it opened. */
export function useHasBeenIdle(): boolean {
  const [idle, setIdle] = useState(hasBeenIdle);
  useEffect(
    () =>
      runWhenIdle(() => {
        hasBeenIdle = true;
        setIdle(true);
      }),
    [],
  );
  return idle;
}
