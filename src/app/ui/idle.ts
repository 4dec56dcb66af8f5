import { useEffect, useState } from 'react';

/** True if the page has been idle since it opened. */
let hasBeenIdle = false;

/** In ms. A slow device is never idle while the run plays, and its first frames must not wait for other work. */
const IDLE_TIMEOUT_MS = 1500;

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
