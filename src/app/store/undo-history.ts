import type { UndoableAction, UndoHistory } from './app-state.js';

export const EMPTY_UNDO_HISTORY: UndoHistory = { done: [], undone: [] };

/** Limits the memory for a script that sends thousands of commands. */
const MAX_UNDOABLE_ACTIONS = 200;

export function withNewAction({ done }: UndoHistory, action: UndoableAction): UndoHistory {
  return { done: [...done, action].slice(-MAX_UNDOABLE_ACTIONS), undone: [] };
}
