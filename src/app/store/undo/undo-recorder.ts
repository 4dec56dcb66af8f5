/*
 * Undo works by restoring saved states. Before each action, the recorder captures the run's branches, the playhead and
 * the view, and adds them to `undoHistory.done`. Undo restores that state, and saves the state that it leaves for Redo
 * (`undo-actions.ts`). An action that does not edit the run supplies its own undo and redo functions.
 */
import type { Run } from '../../../core/history/run.js';
import type { UserActionName } from '../../../i18n/command-labels.js';
import type { SuspendedRun } from '../state/app-state.js';
import { captureRun } from '../playback/suspended-run.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { withoutUndoHistory, withNewAction } from '../state/undo-history.js';

/**
 * Records every edit of the open run for Undo. The run reports its edits itself, so a feature can only group and name
 * them. The model is tldraw's `HistoryManager`.
 */
export class UndoRecorder {
  readonly #controller: PlayheadController;
  /** The action that `asOneAction` is recording, or null outside such a call. */
  #action: { hasEdited: boolean } | null = null;

  constructor(controller: PlayheadController) {
    this.#controller = controller;
    this.watch(controller.run);
  }

  /**
   * Subscribes to a run's edits, unless another recorder already has. Exporting a picture creates a second store for
   * the same run, and that store must not replace the subscription.
   */
  watch(run: Run): void {
    run.onBeforeEdit ??= () => {
      if (run === this.#controller.run) this.noteEdit();
    };
  }

  /** Records an edit for Undo. Call it before the open run is edited or replaced. */
  noteEdit(): void {
    if (this.#action === null) this.#record('change-run', captureRun(this.#controller));
    else this.#action.hasEdited = true;
  }

  /**
   * Groups everything that `work` does into one undoable action, including advancing the run between commands. `work`
   * must be synchronous. In nested calls, the outermost name is used. Nothing is recorded if nothing is edited.
   */
  asOneAction(name: UserActionName, work: () => undefined): void {
    if (this.#action !== null) return work();
    const before = captureRun(this.#controller);
    const action = { hasEdited: false };
    this.#action = action;
    try {
      work();
    } finally {
      this.#action = null;
      if (action.hasEdited) this.#record(name, before);
    }
  }

  #record(name: UserActionName, before: SuspendedRun): void {
    const action = { name, before: withoutUndoHistory(before) };
    this.#controller.store.setState({
      undoHistory: withNewAction(before.state.undoHistory, action),
    });
  }
}
