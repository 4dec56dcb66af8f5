import { lazyComponent } from '../../ui/lazy-component.js';

export const loadReplication = () => import('./replication-view.js');

export const ReplicationView = lazyComponent(async () => (await loadReplication()).ReplicationView);
