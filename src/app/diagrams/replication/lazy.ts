import { lazyComponent } from '../../ui/lazy-component.js';

export const ReplicationView = lazyComponent(
  async () => (await import('./replication-view.js')).ReplicationView,
);
