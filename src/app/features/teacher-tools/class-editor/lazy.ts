import { lazyComponent } from '../../../ui/lazy-component.js';

export const ClassEditorSheet = lazyComponent(
  async () => (await import('./class-editor-sheet.js')).ClassEditorSheet,
);
