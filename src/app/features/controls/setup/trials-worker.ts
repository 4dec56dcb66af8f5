import type { Origin } from '../../../../core/simulation/world.js';
import { runGeneratorToEnd } from '../../../../core/util/progress-generators.js';
import { runCrashTrials } from '../../../../teaching/timeouts/crash-trials.js';

/** The worker that plays the runs of Setup's plot. */
addEventListener('message', ({ data }: MessageEvent<Origin>) => {
  postMessage(runGeneratorToEnd(runCrashTrials(data)));
});
