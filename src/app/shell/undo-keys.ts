import { isRunPausedBySheet } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { undoDirectionOf } from '../ui/shortcut-key.js';

/**
 * Installs Ctrl+Z and ⌘Z for Undo, and the same keys with Shift, or Ctrl+Y, for Redo. Returns a function that removes
 * the listeners.
 */
export function installUndoKeys(raftarium: Raftarium, page: Document = document): () => void {
  // A text field keeps its native undo only while it has typed text that has not been sent.
  let hasUnsentText = false;

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Enter') hasUnsentText = false;
    const direction = undoDirectionOf(event);
    if (direction === null) return;
    const state = raftarium.store.getState();
    const isRunCovered =
      isRunPausedBySheet(state) ||
      state.comparison !== null ||
      page.querySelector('dialog[open]') !== null;
    // Even after Enter, a non-empty field keeps its native undo, because it holds a request that could not be sent.
    const field = hasUnsentText ? ':read-write' : ':read-write:not(:placeholder-shown)';
    const isTyping = page.activeElement?.matches(field) === true;
    if (isRunCovered || isTyping) return;
    event.preventDefault();
    raftarium[direction]();
  }
  const listeners = new AbortController();
  const options = { signal: listeners.signal };
  page.addEventListener('keydown', onKeyDown, options);
  page.addEventListener('input', () => (hasUnsentText = true), options);
  return () => listeners.abort();
}
