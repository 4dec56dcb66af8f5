import { lazyComponent } from '../../../ui/lazy-component.js';

export const RoleDiagram = lazyComponent(
  async () => (await import('./role-diagram.js')).RoleDiagram,
);
