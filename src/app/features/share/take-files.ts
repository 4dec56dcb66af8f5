import type { Raftarium } from '../../store/store.js';
import { openFiles } from './open-files.js';

/** Opens files that are dropped on the page, and text that is pasted outside a text field. */
export function takeFiles(raftarium: Raftarium): void {
  window.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  window.addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void openFiles(raftarium, files);
  });
  window.addEventListener('paste', ({ target, clipboardData }) => {
    if (clipboardData === null || isWritten(target)) return;
    const files = [...clipboardData.files];
    const text = clipboardData.getData('text/plain');
    if (files.length > 0) void openFiles(raftarium, files);
    else if (text.trim() !== '') void openFiles(raftarium, [new File([text], PASTED)]);
  });
}

const PASTED = '📋';

const isWritten = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('input, textarea, select') !== null;
