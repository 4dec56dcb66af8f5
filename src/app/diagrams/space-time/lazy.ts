import { lazyComponent } from '../../ui/lazy-component.js';

export const loadSpaceTime = () => import('./space-time-diagram.js');

export const SpaceTimeDiagram = lazyComponent(async () => (await loadSpaceTime()).SpaceTimeDiagram);
