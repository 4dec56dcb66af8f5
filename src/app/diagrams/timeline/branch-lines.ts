import type { Branch } from '../../../core/history/run-source.js';
import type { Run } from '../../../core/history/run.js';

/** Another branch: where it leaves the visible one and where it ends, in ms. */
export interface Course {
  readonly branch: Branch;
  readonly from: number;
  readonly to: number;
}

/** The other branches, each from the point where it leaves the given one. */
export function coursesBeside(
  run: Run,
  branches: readonly Branch[],
  here: number,
): readonly Course[] {
  return branches
    .filter(({ id }) => id !== here)
    .map(({ id }) => {
      const branch = run.branch(id);
      return { branch, from: run.partsAt(here, id), to: branch.tip.world.time };
    });
}
