import type { UndoHistory, UndoPoint } from './app-state.js';
import { detourStartOf, withDetourStart } from './detour.js';
import type { PlayheadController } from './playhead-controller.js';

export function currentUndoPoint({ run, branch, playhead, store }: PlayheadController): UndoPoint {
  const detourStart = detourStartOf(store.getState());
  return { branches: run.saveBranches(), branch: branch.id, playhead, detourStart };
}

export function createUndoActions(controller: PlayheadController) {
  const { getState: get, setState: set } = controller.store;

  function revertTo(point: UndoPoint, undoHistory: UndoHistory): void {
    set({ ...withDetourStart(get(), null), undoHistory, selection: null, causalChain: null });
    controller.run.revertTo(point.branches);
    controller.branch = controller.run.branch(point.branch);
    controller.moveTo(point.playhead);
    controller.publishBranches();
    set(withDetourStart(get(), point.detourStart));
  }

  return {
    /** Takes back the last action with all that followed it, and pauses just before it. */
    undo(): void {
      const { liveSource, undoHistory } = get();
      liveSource?.showUnsupportedNotice('no-undo');
      const { done, undone } = undoHistory;
      const action = done.at(-1);
      if (action === undefined) return;
      const after = currentUndoPoint(controller);
      revertTo(action.before, {
        done: done.slice(0, -1),
        undone: [...undone, { ...action, after }],
      });
    },

    /** Returns to the point at which the user pressed Undo, and pauses. */
    redo(): void {
      const { done, undone } = get().undoHistory;
      const action = undone.at(-1);
      if (action === undefined) return;
      revertTo(action.after, { done: [...done, action], undone: undone.slice(0, -1) });
    },
  };
}
