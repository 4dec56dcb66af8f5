import { fetched } from '../../ui/lazy-component.js';

export const loadShare = () => import('./index.js');

export const Remark = fetched(async () => (await loadShare()).Remark);
