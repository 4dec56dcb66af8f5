import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadCapabilities = () => import('./index.js');
export const loadComparison = () => import('../../course/comparison/capability-comparison.js');

export const CapabilityStage = lazyComponent(
  async () => (await loadCapabilities()).CapabilityStage,
);
export const CapabilityComparison = lazyComponent(async () => {
  // Load the stage too. A comparison's stages are inert, so Try again would not work inside them.
  const [comparison] = await Promise.all([loadComparison(), loadCapabilities()]);
  return comparison.CapabilityComparison;
});
