import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadEmbed = () => import('./index.js');

export const OpenFullPageLink = lazyComponent(
  async () => (await loadEmbed()).OpenFullPageLink,
  null,
);
