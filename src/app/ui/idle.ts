import { useEffect, useState } from 'react';

/** True if the page has been idle since it opened. */
let hasBeenIdle = false;

/** In ms. A slow device is never idle while the run plays, and its first frames must not wait for other work. */
const IDLE_TIMEOUT_MS = 1500;

/** In ms. A shorter pause is only the gap between two busy frames. */
const MIN_IDLE_MS = 12;

export function runWhenIdle(callback: () => void): void {
  if (!('requestIdleCallback' in window)) {
    setTimeout(callback);
    return;
  }
  const latest = performance.now() + IDLE_TIMEOUT_MS;
  const request = (): number =>
    requestIdleCallback(
      (idle) => {
        if (idle.timeRemaining() >= MIN_IDLE_MS || performance.now() >= latest) callback();
        else request();
      },
      { timeout: Math.max(1, latest - performance.now()) },
    );
  request();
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
