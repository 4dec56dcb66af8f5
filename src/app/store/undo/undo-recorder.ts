import type { Run } from '../../../core/history/run.js';
import type { UserActionName } from '../../../i18n/command-labels.js';
import type { CoveredRun } from '../app-state.js';
import { runToCover } from '../modes/covered-run.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { toUndoPoint, withNewAction } from './undo-history.js';

/**
 * Records every edit of the open run for Undo. The run reports its edits itself, so a feature can only group and name
 * them. The model is tldraw's `HistoryManager`.
 */
export class UndoRecorder {
  readonly #controller: PlayheadController;
  /** Null outside `asOneAction`. */
  #action: { hasEdited: boolean } | null = null;

  constructor(controller: PlayheadController) {
    this.#controller = controller;
    this.watch(controller.run);
  }

  /** A run reports to the first page that opens it, since the page for a picture only borrows it. */
  watch(run: Run): void {
    run.onBeforeEdit ??= () => {
      if (run === this.#controller.run) this.noteEdit();
    };
  }

  /** Must be called before the open run is edited or replaced. */
  noteEdit(): void {
    if (this.#action === null) this.#record('change-run', runToCover(this.#controller));
    else this.#action.hasEdited = true;
  }

  /**
   * Makes one Undo of all that `work` does, which may include advancing the run between commands. It must be
   * synchronous. Calls can be nested, and the outermost gives the name. Work that edits nothing is not recorded.
   */
  asOneAction(name: UserActionName, work: () => undefined): void {
    if (this.#action !== null) return work();
    const before = runToCover(this.#controller);
    const action = { hasEdited: false };
    this.#action = action;
    try {
      work();
    } finally {
      this.#action = null;
      if (action.hasEdited) this.#record(name, before);
    }
  }

  #record(name: UserActionName, before: CoveredRun): void {
    const action = { name, before: toUndoPoint(before) };
    this.#controller.store.setState({
      undoHistory: withNewAction(before.state.undoHistory, action),
    });
  }
}
