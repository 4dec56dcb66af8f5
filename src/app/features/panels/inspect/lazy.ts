import { lazyComponent } from '../../../ui/lazy-component.js';

export const Inspector = lazyComponent(async () => (await import('./inspector.js')).Inspector);
