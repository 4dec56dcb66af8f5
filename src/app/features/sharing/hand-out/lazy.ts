import { lazyComponent } from '../../../ui/lazy-component.js';

export const PrintRunTab = lazyComponent(
  async () => (await import('./print-run-tab.js')).PrintRunTab,
);

export const PrintClassTab = lazyComponent(
  async () => (await import('./print-class-tab.js')).PrintClassTab,
);
