import { lazyComponent } from '../../../ui/lazy-component.js';

const loadActions = () => import('./index.js');

export const MoreActions = lazyComponent(async () => (await loadActions()).MoreActions);
export const SelectionMenu = lazyComponent(async () => (await loadActions()).SelectionMenu, null);
