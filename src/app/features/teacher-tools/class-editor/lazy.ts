import { lazyComponent } from '../../../ui/lazy-component.js';

export const ClassPlanSheet = lazyComponent(
  async () => (await import('./class-editor-sheet.js')).ClassPlanSheet,
);
