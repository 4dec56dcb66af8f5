import { lazyModule } from '../../../ui/lazy-component.js';
import { loadCapabilities } from '../../controls/capabilities/lazy.js';

const comparison = lazyModule(async () => {
  // Load the stage too. A comparison's stages are inert, so Try again would not work inside them.
  const [module] = await Promise.all([import('./index.js'), loadCapabilities()]);
  return module;
});

export const loadComparison = comparison.load;

export const Comparison = comparison.component((module) => module.Comparison);
