import { runInTimeSlices } from '../time-slicing.js';
import type { LoadProgress } from '../app-state.js';
import type { Raftarium } from '../store.js';

/**
 * Opens something that can take a while. The page stays responsive and shows the progress, and the user can cancel.
 * Returns null if that happens, or if another run is opened in the meantime.
 */
export async function loadWithProgress<Result>(
  raftarium: Raftarium,
  work: Generator<number, Result>,
): Promise<Result | null> {
  let shownProgress: LoadProgress | null = null;
  raftarium.setLoadProgress(shownProgress);
  const result = await runInTimeSlices(work, (fraction) => {
    if (raftarium.store.getState().loadProgress !== shownProgress) return false;
    // The page shows whole percentages.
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
