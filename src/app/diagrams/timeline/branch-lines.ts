import type { Branch } from '../../../core/history/run-source.js';
import type { Run } from '../../../core/history/run.js';

/** Another branch: where it leaves the visible one and where it ends, in ms. */
export interface BranchTimeRange {
  readonly branch: Branch;
  readonly from: number;
  readonly to: number;
}

/** The other branches, each from the point where it leaves the given one. */
export function otherBranchRanges(
  run: Run,
  branches: readonly Branch[],
  currentId: number,
): readonly BranchTimeRange[] {
  return branches
    .filter(({ id }) => id !== currentId)
    .map(({ id }) => {
      const branch = run.branch(id);
      return { branch, from: run.divergenceTime(currentId, id), to: branch.tip.world.time };
    });
}
