import type { SuspendedRun, UndoableAction, UndoHistory } from './app-state.js';

export const EMPTY_UNDO_HISTORY: UndoHistory = { done: [], undone: [] };

/** Limits the memory for a script that sends thousands of commands. */
const MAX_UNDOABLE_ACTIONS = 200;

/** Returns a captured run without its Undo history, which would keep all earlier states in memory. */
export const withoutUndoHistory = (suspended: SuspendedRun): SuspendedRun => ({
  ...suspended,
  state: { ...suspended.state, undoHistory: EMPTY_UNDO_HISTORY },
});

/**
 * Adds an action to the history, and clears Redo. A full history drops its oldest action. If only that action leads
 * back to a replaced run, it is kept, and the second oldest is dropped instead.
 */
export function withNewAction({ done }: UndoHistory, action: UndoableAction): UndoHistory {
  if (done.length < MAX_UNDOABLE_ACTIONS) return { done: [...done, action], undone: [] };
  const { run } = action.before.position;
  const wayBack = done.findLastIndex(({ before }) => before.position.run !== run);
  return { done: [...done.toSpliced(wayBack === 0 ? 1 : 0, 1), action], undone: [] };
}
