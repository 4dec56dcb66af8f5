import { useEffect, useState } from 'react';

/** True if the page has been idle since it opened. */
let hasBeenIdle = false;

/**
 * The longest wait for idle time, in ms. A limit is needed, because a slow device is never idle during playback. It is
 * long enough that deferred work does not delay the first frames.
 */
const IDLE_TIMEOUT_MS = 1500;

/** The shortest pause that counts as idle, in ms. A shorter one is only the gap between two busy frames. */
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
