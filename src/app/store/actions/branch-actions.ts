import {
  captureDetourStart,
  detourStartFor,
  detourStartOf,
  withDetourStart,
} from '../modes/detour.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import type { ViewActions } from './view-actions.js';
import { lessonToolOf, type DetourStart } from '../state/app-state.js';
import type { UndoRecorder } from '../undo/undo-recorder.js';

export type BranchActions = ReturnType<typeof createBranchActions>;

export function createBranchActions(
  controller: PlayheadController,
  viewActions: ViewActions,
  recorder: UndoRecorder,
) {
  const { getState: get, setState: set } = controller.store;
  return {
    /** Opens another branch. The playhead keeps its time, or moves to the branch's end if the branch is too short. */
    goToBranch(id: number): void {
      const { run } = controller;
      const { time } = controller.playhead;
      controller.branch = run.branch(id);
      set(withDetourStart(get(), null));
      const moment = run.atTime(id, time);
      const end = controller.branch.tip.world.time;
      controller.moveTo({ moment, time: Math.max(moment.world.time, Math.min(time, end)) });
      controller.publishBranches();
    },

    /** Opens another branch where the user has left it. Off a script, that branch is a detour with a way back. */
    reopenBranch(id: number): void {
      const { run, branch, playhead, branchPlaces } = controller;
      branchPlaces.leave(run, branch.id, playhead);
      controller.branch = run.branch(id);
      set(
        withDetourStart(get(), detourStartFor(controller.branch, { ...get(), branch }, playhead)),
      );
      controller.moveTo(branchPlaces.playheadOf(run, id));
      controller.publishBranches();
    },

    renameBranch(id: number, name: string | null): void {
      recorder.asOneAction('rename-branch', () => {
        controller.run.rename(id, name);
        controller.publishBranches();
      });
    },

    /** Deletes a branch. If it is the open branch, its parent is opened at the fork. */
    removeBranch(id: number): void {
      const { run, branch } = controller;
      const { parent, fork } = run.branch(id);
      recorder.asOneAction('delete-branch', () => {
        const parentId = id === branch.id ? parent : null;
        const start = detourStartOf(get())?.branch;
        if (start === id || start === parentId) set(withDetourStart(get(), null));
        run.remove(id);
        controller.branch = run.branch(parentId ?? branch.id);
        if (parentId !== null) controller.goToEvent(fork);
        controller.publishBranches();
      });
    },

    /** Starts a detour at the playhead, without a command. */
    startDetour(): void {
      const { run, branch, playhead } = controller;
      controller.branch = run.fork(branch.id, playhead.moment.world.events);
      set(withDetourStart(get(), captureDetourStart({ ...get(), branch }, playhead)));
      controller.moveTo({ moment: controller.branch.tip, time: playhead.time });
      controller.publishBranches();
    },

    /** Marks the open branch as a detour, from which Exit returns to `detourStart`. */
    markAsDetour(detourStart: DetourStart): void {
      set(withDetourStart(get(), detourStart));
    },

    /** Returns to the moment and the tab at which the detour began. The detour stays as a branch. */
    endDetour(): void {
      const { tool } = get();
      const detourStart = detourStartOf(get());
      if (detourStart === null) return;
      const baseTool = lessonToolOf(tool) ?? tool;
      controller.branch = controller.run.branch(detourStart.branch);
      controller.moveTo(detourStart.playhead);
      set({
        ...withDetourStart(get(), null),
        selection: null,
        causalChain: null,
        viewpoint: null,
        tool: baseTool,
      });
      viewActions.selectTab(detourStart.tab);
      controller.publishBranches();
      baseTool?.onDetourEnd?.();
    },
  };
}
