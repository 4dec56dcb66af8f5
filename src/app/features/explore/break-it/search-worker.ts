import type { ModelCheckQuery } from '../../../../teaching/model-check/find-counterexample.js';
import { runSearchJob } from './counterexample-search-job.js';

/** The worker that searches for a run that breaks an edited Raft. */
addEventListener('message', ({ data }: MessageEvent<ModelCheckQuery>) => {
  const work = runSearchJob(data);
  for (;;) {
    const { done, value } = work.next();
    if (value !== undefined) postMessage([value, done === true]);
    if (done === true) return;
  }
});
