import { runInTimeSlices } from '../util/time-slicing.js';
import type { LoadProgress } from '../state/app-state.js';
import type { Raftarium } from '../store.js';

/**
 * Runs slow loading work in time slices, and shows its progress. Returns null if the user cancels, or if another run is
 * opened in the meantime.
 */
export async function loadWithProgress<Result>(
  raftarium: Raftarium,
  work: Generator<number, Result>,
): Promise<Result | null> {
  let shownProgress: LoadProgress | null = null;
  raftarium.setLoadProgress(shownProgress);
  const result = await runInTimeSlices(work, (fraction) => {
    if (raftarium.store.getState().loadProgress !== shownProgress) return false;
    // Update the store only after a gain of 1 %, because the page shows whole percentages.
    if (shownProgress === null || fraction >= shownProgress.fraction + 0.01) {
      shownProgress = { fraction };
      raftarium.setLoadProgress(shownProgress);
    }
    return true;
  });
  if (result === null || raftarium.store.getState().loadProgress !== shownProgress) return null;
  raftarium.setLoadProgress(null);
  return result;
}
