import { lazyComponent } from '../../ui/lazy-component.js';

const loadSpaceTime = () => import('./index.js');

export const SpaceTimeDiagram = lazyComponent(async () => (await loadSpaceTime()).SpaceTimeDiagram);
