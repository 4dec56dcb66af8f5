/* The worker that plays trials. Each job comes with a port, which takes its result. A message on that port cancels it. */
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { runTrialJob, type TrialJob } from './trial-jobs.js';

async function play(job: TrialJob, port: MessagePort): Promise<void> {
  let isWanted = true;
  port.addEventListener('message', () => (isWanted = false));
  port.start();
  const result = await runInTimeSlices(runTrialJob(job), () => isWanted);
  if (result !== null) port.postMessage(result);
  port.close();
}

addEventListener('message', ({ data, ports: [port] }: MessageEvent<TrialJob>) => {
  play(data, port!).catch(reportError);
});
