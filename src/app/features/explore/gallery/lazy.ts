import { lazyComponent } from '../../../ui/lazy-component.js';

export const ScenarioGallery = lazyComponent(
  async () => (await import('./scenario-gallery.js')).ScenarioGallery,
);
