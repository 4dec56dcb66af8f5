import type { Raftarium } from '../../store/store.js';
import { openUserFiles } from './open-files.js';

/** Opens files that are dropped on the page, and text that is pasted outside a text field. */
export function listenForDropAndPaste(raftarium: Raftarium): void {
  window.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  window.addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void openUserFiles(raftarium, files);
  });
  window.addEventListener('paste', ({ target, clipboardData }) => {
    if (clipboardData === null || isTextInput(target)) return;
    const files = [...clipboardData.files];
    const text = clipboardData.getData('text/plain');
    if (files.length > 0) void openUserFiles(raftarium, files);
    else if (text.trim() !== '')
      void openUserFiles(raftarium, [new File([text], PASTED_FILE_NAME)]);
  });
}

const PASTED_FILE_NAME = '📋';

const isTextInput = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('input, textarea, select') !== null;
