import { undoDirectionOf } from '../../../ui/shortcut-key.js';
import type { ClassEditor } from './class-editor.js';

/** Handles the keys for Undo and Redo, and ends a stretch of typing before text is overwritten. Returns a function that stops this. */
export function listenForUndo(editor: ClassEditor, page: Document): () => void {
  function onKeyDown(event: KeyboardEvent): void {
    const direction = undoDirectionOf(event);
    // Other fields, such as the one for a link, keep the browser's own Undo.
    const isInOtherField =
      page.activeElement?.matches(':read-write:not([data-class-text])') === true;
    if (direction === null || isInOtherField) return;
    event.preventDefault();
    void editor.step(direction);
  }
  function beforeTyping(event: InputEvent | CompositionEvent): void {
    const { selectionStart, selectionEnd } = event.target as HTMLInputElement;
    const isComposing = 'isComposing' in event && event.isComposing;
    if (selectionStart !== selectionEnd && !isComposing) editor.history.endTyping();
  }
  const listening = new AbortController();
  const { signal } = listening;
  page.addEventListener('keydown', onKeyDown, { signal });
  page.addEventListener('beforeinput', beforeTyping, { signal });
  page.addEventListener('compositionstart', beforeTyping, { signal });
  return () => listening.abort();
}
