import { lazyComponent } from '../../ui/lazy-component.js';

export const ClassPlanSheet = lazyComponent(
  async () => (await import('./class-plan-sheet.js')).ClassPlanSheet,
);
