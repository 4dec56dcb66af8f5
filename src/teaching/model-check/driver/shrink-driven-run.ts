import type { DrivenRun, DriverStep } from './driven-run.js';

/** How many neighbouring steps to remove at once. A request and its reply, for example, often go only together. */
const CHUNK_SIZES = [32, 16, 8, 4, 3, 2, 1];

/**
 * Removes steps from a failing run for as long as it `stillFails`, and returns the shortest run found. Yields after
 * each attempt, so that the caller can pause. `stillFails` may continue the run that it is given.
 */
export function* shrinkDrivenRun<Finding>(
  run: DrivenRun<Finding>,
  stillFails: (shorter: DrivenRun<Finding>) => boolean,
): Generator<void, DrivenRun<Finding>> {
  let best: readonly DriverStep[] = run.steps;
  for (let previousLength = Infinity; best.length < previousLength;) {
    previousLength = best.length;
    for (const size of CHUNK_SIZES) {
      // Work backwards, because a step can be needed only by later steps.
      for (let start = best.length - size; start >= 0; start -= size > 4 ? size : 1) {
        if (start + size > best.length) continue;
        const shorter = run.replay(best.toSpliced(start, size));
        const { steps } = shorter;
        if (stillFails(shorter)) best = steps;
        yield;
      }
    }
  }
  return run.replay(best);
}
