import { fetched } from '../../ui/lazy-component.js';

const loadSpaceTime = () => import('./index.js');

export const SpaceTime = fetched(async () => (await loadSpaceTime()).SpaceTime);
