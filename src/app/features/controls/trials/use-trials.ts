import { useEffect, useState } from 'react';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { runTrialJob, type TrialJob, type TrialJobs } from './trial-jobs.js';

/**
 * Returns the most recently finished trials, together with their input. While the user types, the result can lag behind
 * `input`. Nothing is played for an input of null.
 */
export function useTrials<Kind extends keyof TrialJobs>(
  kind: Kind,
  input: TrialJobs[Kind]['input'] | null,
): Pick<TrialJobs[Kind], 'input' | 'result'> | null {
  const [latest, setLatest] = useState<Pick<TrialJobs[Kind], 'input' | 'result'> | null>(null);
  useEffect(() => {
    if (input === null) return undefined;
    return startTrials({ kind, input }, (result) => setLatest({ input, result }));
  }, [kind, input]);
  return latest;
}

/**
 * Runs the trials in a worker, and returns a function that cancels them. A page opened from a file has no workers, so
 * it runs them in time slices.
 */
function startTrials<Kind extends keyof TrialJobs>(
  job: TrialJob<Kind>,
  onDone: (result: TrialJobs[Kind]['result']) => void,
): () => void {
  let worker: Worker | null = null;
  let isWanted = true;

  async function runInPage(): Promise<void> {
    const result = await runInTimeSlices(runTrialJob(job), () => isWanted, 1);
    if (result !== null && isWanted) onDone(result);
  }

  try {
    worker = new Worker(new URL('./trials-worker.js', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<TrialJobs[Kind]['result']>) =>
      onDone(data),
    );
    worker.addEventListener('error', () => void runInPage());
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    worker.postMessage(job);
  } catch {
    void runInPage();
  }
  return () => {
    isWanted = false;
    worker?.terminate();
  };
}
