import { lazyComponent } from '../../ui/lazy-component.js';

export const ValuesView = lazyComponent(async () => (await import('./values-view.js')).ValuesView);
