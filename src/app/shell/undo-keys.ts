import { isRunPausedBySheet } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { shortcutKeyOf } from '../ui/shortcut-key.js';

/** Handles Ctrl+Z and ⌘Z, which redo with Shift, and Ctrl+Y. Returns a function that removes them. */
export function installUndoKeys(raftarium: Raftarium, page: Document = document): () => void {
  // A field keeps the keys only for text that has been typed into it, and not sent yet.
  let hasUnsentText = false;

  function onKeyDown(event: KeyboardEvent): void {
    const { key, code, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (key === 'Enter') hasUnsentText = false;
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
    // A request that could not be sent stays in its field.
    const field = hasUnsentText ? ':read-write' : ':read-write:not(:placeholder-shown)';
    const isTyping = page.activeElement?.matches(field) === true;
    if (isRunCovered || isTyping) return;
    event.preventDefault();
    if (shiftKey || letter === 'y') raftarium.redo();
    else raftarium.undo();
  }
  const listeners = new AbortController();
  const options = { signal: listeners.signal };
  page.addEventListener('keydown', onKeyDown, options);
  page.addEventListener('input', () => (hasUnsentText = true), options);
  return () => listeners.abort();
}
