import { lazyComponent } from '../../../ui/lazy-component.js';

export const SafetyPropertyList = lazyComponent(
  async () => (await import('./safety-property-list.js')).SafetyPropertyList,
);
