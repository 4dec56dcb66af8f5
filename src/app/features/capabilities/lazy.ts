import { lazyComponent } from '../../ui/lazy-component.js';

export const loadCapabilities = () => import('./index.js');

export const CapabilityStage = lazyComponent(
  async () => (await loadCapabilities()).CapabilityStage,
);
export const CapabilityComparison = lazyComponent(
  async () => (await import('./capability-comparison.js')).CapabilityComparison,
);
