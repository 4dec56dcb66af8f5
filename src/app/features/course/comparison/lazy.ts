import { lazyComponent } from '../../../ui/lazy-component.js';
import { loadCapabilities } from '../../controls/capabilities/lazy.js';

export const loadComparison = () => import('./index.js');

export const Comparison = lazyComponent(async () => {
  // Load the stage too. A comparison's stages are inert, so Try again would not work inside them.
  const [comparison] = await Promise.all([loadComparison(), loadCapabilities()]);
  return comparison.Comparison;
});
