import type { Here } from './run-cursor.js';
import type { Looking } from './view-actions.js';
import { lessonToolOf, type Left } from './state.js';

export type Branching = ReturnType<typeof branching>;

export function branching(here: Here, view: Looking) {
  const { getState: get, setState: set } = here.store;
  return {
    /** Opens another branch, at the same time if it is long enough. */
    goToBranch(id: number): void {
      const { run } = here;
      const { time } = here.playhead;
      here.branch = run.branch(id);
      set({ left: null });
      const moment = run.atTime(id, time);
      const end = here.branch.tip.world.time;
      here.moveTo({ moment, time: Math.max(moment.world.time, Math.min(time, end)) });
      here.publishTree();
    },

    renameBranch(id: number, name: string | null): void {
      here.run.rename(id, name);
      here.publishTree();
    },

    /** If the branch is open, its parent is opened at the fork. */
    removeBranch(id: number): void {
      const { run, branch } = here;
      const deleted = run.branch(id);
      run.remove(id);
      if (id === branch.id || id === get().left?.branch) set({ left: null });
      const left = id === branch.id ? deleted.parent : null;
      here.branch = run.branch(left ?? branch.id);
      if (left !== null) here.goTo(deleted.fork);
      set({ deleted });
      here.publishTree();
    },

    /** Restores the branch that was deleted last. */
    restoreBranch(): void {
      const { deleted } = get();
      if (deleted !== null) here.run.restore(deleted.id);
      set({ deleted: null });
      here.publishTree();
    },

    /** Marks the open branch as a detour again after a reload. */
    resumeDetour(left: Left): void {
      set({ left });
    },

    /** Returns to the moment and the tab at which the detour began. The detour stays as a branch. */
    endDetour(): void {
      const { left, tool } = get();
      if (left === null) return;
      const held = lessonToolOf(tool) ?? tool;
      here.branch = here.run.branch(left.branch);
      here.moveTo(left.playhead);
      set({ left: null, selection: null, explained: null, lens: null, tool: held });
      view.turnTo(left.tab);
      here.publishTree();
      held?.comeBack?.();
    },
  };
}
