import { fetched } from '../../ui/lazy-component.js';

export const loadCapabilities = () => import('./index.js');

export const RaftName = fetched(async () => (await loadCapabilities()).RaftName, null);
export const StageBeyond = fetched(async () => (await loadCapabilities()).StageBeyond);
