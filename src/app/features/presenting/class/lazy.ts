import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadClass = () => import('./index.js');

export const ClassMenu = lazyComponent(async () => (await loadClass()).ClassMenu, null);
export const ClassSlideHeadline = lazyComponent(async () => (await loadClass()).ClassSlideHeadline);
export const EditClassButton = lazyComponent(async () => (await loadClass()).EditClassButton, null);
