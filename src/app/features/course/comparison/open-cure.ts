import { changeForCure } from '../../../../teaching/comparison/cure-change.js';
import type { CycleCure } from '../../../../teaching/episodes/cycle-cure.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { findRepeatObstacle } from '../../../store/runs/repeat-obstacle.js';
import type { Raftarium } from '../../../store/store.js';
import { openScenario } from '../scenarios/open-scenario.js';

/** Compares the user's run with a cure. If that is not possible, it opens the prepared comparison or scenario. */
export async function openCure(raftarium: Raftarium, cure: CycleCure): Promise<void> {
  const change = changeForCure(cure, raftarium.playhead().moment.world);
  if (change !== null) {
    const obstacle = await loadWithProgress(raftarium, findRepeatObstacle(raftarium, change));
    // The user has cancelled the check.
    if (obstacle === null) return;
    if (obstacle === 'none') return raftarium.setComparison(change);
  }
  if (cure === 'pre-vote') raftarium.setComparison(cure);
  else openScenario(raftarium, cure);
}
