import { lazyComponent } from '../../ui/lazy-component.js';

export const SpaceTimeDiagram = lazyComponent(
  async () => (await import('./space-time-diagram.js')).SpaceTimeDiagram,
);
