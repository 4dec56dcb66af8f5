import { fetched } from '../../ui/lazy-component.js';

export const loadEmbed = () => import('./index.js');

export const WholePage = fetched(async () => (await loadEmbed()).WholePage, null);
