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

/** All jobs share one worker, because its code runs twice as fast once the browser has optimized it. */
let sharedWorker: Worker | undefined;

function createWorker(): Worker {
  const worker = new Worker(new URL('./trials-worker.js', import.meta.url), { type: 'module' });
  // A worker whose file did not arrive would never answer a later job.
  worker.addEventListener('error', () => {
    worker.terminate();
    sharedWorker = undefined;
  });
  return worker;
}

/**
 * Runs the trials in the worker, and returns a function that cancels them. A page opened from a file has no workers, so
 * it runs them in time slices.
 */
function startTrials<Kind extends keyof TrialJobs>(
  job: TrialJob<Kind>,
  onDone: (result: TrialJobs[Kind]['result']) => void,
): () => void {
  const waiting = new AbortController();
  const { signal } = waiting;
  const { port1: port, port2: workersPort } = new MessageChannel();

  function finish(result: TrialJobs[Kind]['result'] | null): void {
    if (result !== null && !signal.aborted) onDone(result);
    waiting.abort();
  }

  function runInPage(): void {
    void runInTimeSlices(runTrialJob(job), () => !signal.aborted, 1).then(finish);
  }

  try {
    sharedWorker ??= createWorker();
    sharedWorker.addEventListener('error', runInPage, { signal, once: true });
    port.addEventListener('message', ({ data }: MessageEvent<TrialJobs[Kind]['result']>) =>
      finish(data),
    );
    port.start();
    sharedWorker.postMessage(job, [workersPort]);
  } catch {
    runInPage();
  }
  return () => {
    waiting.abort();
    port.postMessage('cancel');
    port.close();
  };
}
