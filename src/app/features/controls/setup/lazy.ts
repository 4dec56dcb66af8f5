import { lazyComponent } from '../../../ui/lazy-component.js';

export const ClusterSetupForm = lazyComponent(
  async () => (await import('./cluster-setup.js')).ClusterSetupForm,
);
