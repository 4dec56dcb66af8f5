import { useEffect, useState } from 'react';
import type { Origin } from '../../../../core/simulation/world.js';
import { runCrashTrials, type Trial } from '../../../../teaching/timeouts/crash-trials.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';

interface OriginTrials {
  readonly origin: Origin;
  readonly trials: readonly Trial[];
}

/**
 * Returns the most recently computed trials, together with the origin that they used. While the user types, the
 * result can lag behind `origin`.
 */
export function useCrashTrials(origin: Origin): OriginTrials | null {
  const [latest, setLatest] = useState<OriginTrials | null>(null);
  useEffect(() => startTrials(origin, (trials) => setLatest({ origin, trials })), [origin]);
  return latest;
}

/**
 * Runs the trials in a worker, and returns a function that cancels them. A page opened from a file has no workers, so
 * it runs them in time slices.
 */
function startTrials(origin: Origin, onDone: (trials: readonly Trial[]) => void): () => void {
  let worker: Worker | null = null;
  let isWanted = true;

  async function runInPage(): Promise<void> {
    const trials = await runInTimeSlices(runCrashTrials(origin), () => isWanted, 1);
    if (trials !== null && isWanted) onDone(trials);
  }

  try {
    worker = new Worker(new URL('./trials-worker.js', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<Trial[]>) => onDone(data));
    worker.addEventListener('error', () => void runInPage());
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    worker.postMessage(origin);
  } catch {
    void runInPage();
  }
  return () => {
    isWanted = false;
    worker?.terminate();
  };
}
