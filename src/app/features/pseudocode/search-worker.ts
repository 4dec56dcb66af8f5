import type { Question } from '../../../teaching/model-check/find-counterexample.js';
import { surveyOf } from './search-job.js';

/** The worker that searches for a run that breaks an edited Raft. */
addEventListener('message', ({ data }: MessageEvent<Question>) => {
  const work = surveyOf(data);
  for (;;) {
    const { done, value } = work.next();
    if (value !== undefined) postMessage([value, done === true]);
    if (done === true) return;
  }
});
