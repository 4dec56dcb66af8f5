import type { Raftarium } from '../../src/app/store/store.js';
import { RecordedRun } from '../../src/external/trace-replay/recorded-run.js';

/** Returns the recording that a page has open. */
export function recordedRunOf(page: Raftarium): RecordedRun {
  const run = page.run();
  if (run instanceof RecordedRun) return run;
  throw new Error('the page has no recording open');
}
