import { inSlices } from './time-slicing.js';
import type { Opening } from './state.js';
import type { Raftarium } from './store.js';

/**
 * Opens something that can take a while. The page stays responsive and shows the progress, and the user can cancel.
 * Returns null if that happens, or if another run is opened in the meantime.
 */
export async function patiently<Result>(
  raftarium: Raftarium,
  work: Generator<number, Result>,
): Promise<Result | null> {
  let told: Opening | null = null;
  raftarium.tellOpening(told);
  const made = await inSlices(work, (share) => {
    if (raftarium.store.getState().opening !== told) return false;
    // The page shows whole percentages.
    if (told === null || share >= told.share + 0.01) {
      told = { share };
      raftarium.tellOpening(told);
    }
    return true;
  });
  if (made === null || raftarium.store.getState().opening !== told) return null;
  raftarium.tellOpening(null);
  return made;
}
