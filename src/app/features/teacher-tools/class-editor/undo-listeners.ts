import { undoDirectionOf } from '../../../ui/shortcut-key.js';
import type { ClassEditor } from './class-editor.js';

const DIRECTIONS_OF_MENU: Readonly<Partial<Record<string, 'undo' | 'redo'>>> = {
  historyUndo: 'undo',
  historyRedo: 'redo',
};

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
    const field = event.target as HTMLInputElement;
    const direction = 'inputType' in event ? DIRECTIONS_OF_MENU[event.inputType] : undefined;
    // The browser's own history of a field could bring in the text of another stop.
    if (direction !== undefined && field.matches('[data-class-text]')) {
      event.preventDefault();
      return void editor.step(direction);
    }
    const { selectionStart, selectionEnd } = field;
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
