import type { SuspendedRun, UndoHistory } from '../state/app-state.js';
import { captureRun, resumeRun } from '../playback/suspended-run.js';
import { runToReturnTo } from '../modes/mode-stack.js';
import { detourStartOf, withDetourStart } from '../modes/detour.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { EMPTY_UNDO_HISTORY, withoutUndoHistory } from '../state/undo-history.js';
import type { UndoRecorder } from './undo-recorder.js';

export function createUndoActions(controller: PlayheadController, recorder: UndoRecorder) {
  const { getState: get, setState: set } = controller.store;

  function revertTo(point: SuspendedRun, undoHistory: UndoHistory): void {
    const { position, state, branches } = point;
    const { wantsToPlay } = get();
    const changes = {
      undoHistory,
      playing: false,
      wantsToPlay,
      selection: null,
      causalChain: null,
    };
    if (position.run !== controller.run) {
      // Keep the current view and tab. Restore the saved ones only if Undo or Redo enters or leaves a scenario.
      const { chosenView, logView, baseTab } =
        runToReturnTo(state) === runToReturnTo(get()) ? get() : state;
      resumeRun(controller, {
        ...point,
        state: { ...state, ...changes, chosenView, logView, baseTab, tab: baseTab },
      });
      return;
    }
    set({ ...withDetourStart(get(), null), ...changes, leaderAttempt: state.leaderAttempt });
    controller.run.revertTo(branches);
    controller.branch = controller.run.branch(position.branch);
    controller.moveTo(position.playhead);
    controller.publishBranches();
    set(withDetourStart(get(), detourStartOf(state)));
  }

  return {
    asOneAction: recorder.asOneAction.bind(recorder),

    /** Clears the Undo history, so that changes made while the page opens cannot be undone. */
    clearUndoHistory(): void {
      set({ undoHistory: EMPTY_UNDO_HISTORY });
    },

    /** Undoes the last action and all events after it. Playback pauses at the moment just before the action. */
    undo(): void {
      const { liveSource, undoHistory } = get();
      liveSource?.showUnsupportedNotice('no-undo');
      const { done, undone } = undoHistory;
      const action = done.at(-1);
      if (action === undefined) return;
      const after = withoutUndoHistory(captureRun(controller));
      const history = { done: done.slice(0, -1), undone: [...undone, { ...action, after }] };
      if (action.change === undefined) return revertTo(action.before, history);
      set({ undoHistory: history });
      action.change.undo();
    },

    /** Returns to the point at which the user pressed Undo, and pauses. */
    redo(): void {
      const { done, undone } = get().undoHistory;
      const action = undone.at(-1);
      if (action === undefined) return;
      const history = { done: [...done, action], undone: undone.slice(0, -1) };
      if (action.change === undefined) return revertTo(action.after, history);
      set({ undoHistory: history });
      action.change.redo();
    },
  };
}
