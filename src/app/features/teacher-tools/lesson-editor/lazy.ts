import { lazyComponent } from '../../../ui/lazy-component.js';

export const LessonEditorSheet = lazyComponent(
  async () => (await import('./lesson-editor.js')).LessonEditorSheet,
);
