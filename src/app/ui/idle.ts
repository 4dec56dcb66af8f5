import { useEffect, useState } from 'react';

/** True if the page has been idle since it opened. */
let rested = false;

/** Maximum delay in ms. Some browsers never report that a frame is idle. */
const LATEST = 500;

export function whenIdle(act: () => void): void {
  if ('requestIdleCallback' in window) requestIdleCallback(act, { timeout: LATEST });
  else setTimeout(act);
}

/** True if the page has been idle since it opened. */
export function useIdle(): boolean {
  const [idle, setIdle] = useState(rested);
  useEffect(
    () =>
      whenIdle(() => {
        rested = true;
        setIdle(true);
      }),
    [],
  );
  return idle;
}
