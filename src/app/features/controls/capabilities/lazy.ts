import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadCapabilities = () => import('./index.js');

export const CapabilityStage = lazyComponent(
  async () => (await loadCapabilities()).CapabilityStage,
);
