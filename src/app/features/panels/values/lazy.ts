import { lazyComponent } from '../../../ui/lazy-component.js';

export const StateMachineValuesView = lazyComponent(
  async () => (await import('./values-view.js')).StateMachineValuesView,
);
