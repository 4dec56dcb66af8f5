import { runGeneratorToEnd } from '../../../../core/util/progress-generators.js';
import { runTrialJob, type TrialJob } from './trial-jobs.js';

/** The worker that plays trials. */
addEventListener('message', ({ data }: MessageEvent<TrialJob>) => {
  postMessage(runGeneratorToEnd(runTrialJob(data)));
});
