import { isRunPausedBySheet } from '../store/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { shortcutKeyOf } from '../ui/shortcut-key.js';

/** Handles Ctrl+Z and ⌘Z, which redo with Shift, and Ctrl+Y. Returns a function that removes them. */
export function installUndoKeys(raftarium: Raftarium, page: Document = document): () => void {
  function onKeyDown(event: KeyboardEvent): void {
    const { key, code, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (altKey || !(ctrlKey || metaKey)) return;
    const letter = shortcutKeyOf({
      key,
      code,
      altKey,
      ctrlKey: false,
      metaKey: false,
    })?.toLowerCase();
    // ⌘Y opens the browser's history.
    if (letter !== 'z' && !(letter === 'y' && ctrlKey)) return;
    const state = raftarium.store.getState();
    const isRunCovered =
      isRunPausedBySheet(state) ||
      state.comparison !== null ||
      page.querySelector('dialog[open]') !== null;
    const isTyping = page.activeElement?.matches(':read-write') === true;
    if (isRunCovered || isTyping) return;
    event.preventDefault();
    if (shiftKey || letter === 'y') raftarium.redo();
    else raftarium.undo();
  }
  page.addEventListener('keydown', onKeyDown);
  return () => page.removeEventListener('keydown', onKeyDown);
}
