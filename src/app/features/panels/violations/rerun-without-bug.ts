import type { Moment } from '../../../../core/history/moment.js';
import { rerunWithCorrectRaft } from '../../../../core/history/corrected-rerun.js';
import { captureDetourStart } from '../../../store/modes/detour.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import type { Raftarium } from '../../../store/store.js';

/**
 * Replays the run's commands without the bugs that are active at `violationMoment`, and opens the new branch at the
 * same simulated time. In a mode such as a scenario, the branch is temporary (a detour), so Exit returns to the broken
 * run.
 */
export async function openRerunWithoutBug(
  raftarium: Raftarium,
  violationMoment: Moment,
  branchName: string,
): Promise<void> {
  const run = raftarium.run();
  const { undoHistory } = raftarium.store.getState();
  // Compute the rerun on a copy, because the user can change the run in the meantime. In that case, the copy is
  // discarded.
  const copy = run.copy();
  const work = rerunWithCorrectRaft(copy, raftarium.branch().id, violationMoment);
  const rerun = await loadWithProgress(raftarium, work);
  if (rerun === null || raftarium.store.getState().undoHistory !== undoHistory) return;
  raftarium.asOneAction('correct-run', () => {
    const { id } = run.addBranchFrom(copy, rerun.id);
    raftarium.renameBranch(id, branchName);
    const detourStart = captureDetourStart(raftarium.store.getState(), raftarium.playhead());
    raftarium.goToBranch(id);
    raftarium.markAsDetour(detourStart);
  });
}
