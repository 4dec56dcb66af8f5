import type { Moment } from '../../../core/history/moment.js';
import { rerunWithCorrectRaft } from '../../../core/history/corrected-rerun.js';
import { detourStartAt } from '../../store/detour.js';
import { loadWithProgress } from '../../store/load-with-progress.js';
import type { Raftarium } from '../../store/store.js';

/**
 * Repeats the same commands without the bugs that are active at `violationMoment`, and opens the new branch at the same
 * time. Outside free play, the branch is a detour, so Exit returns to the broken run.
 */
export async function openRerunWithoutBug(
  raftarium: Raftarium,
  violationMoment: Moment,
  branchName: string,
): Promise<void> {
  const work = rerunWithCorrectRaft(raftarium.run(), raftarium.branch().id, violationMoment);
  const branch = await loadWithProgress(raftarium, work);
  if (branch === null) return;
  raftarium.renameBranch(branch.id, branchName);
  const detourStart = detourStartAt(raftarium.store.getState(), raftarium.playhead());
  raftarium.goToBranch(branch.id);
  raftarium.markAsDetour(detourStart);
}
