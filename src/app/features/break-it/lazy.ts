import { lazyComponent } from '../../ui/lazy-component.js';

export const BreakItSheet = lazyComponent(
  async () => (await import('./break-it-sheet.js')).BreakItSheet,
);
