import type { Moment } from '../../../core/history/moment.js';
import { rerun } from '../../../core/history/rerun.js';
import { patiently } from '../../store/with-progress.js';
import type { Raftarium } from '../../store/store.js';

/**
 * Repeats the same commands without the bugs that are active at `violationMoment`, and opens the new branch at the same
 * time.
 */
export async function mend(raftarium: Raftarium, broken: Moment, name: string): Promise<void> {
  const playing = rerun(raftarium.run(), raftarium.branch().id, broken);
  const mended = await patiently(raftarium, playing);
  if (mended === null) return;
  raftarium.renameBranch(mended.id, name);
  raftarium.goToBranch(mended.id);
}
