import { lazyModule } from '../../../ui/lazy-component.js';

const gallery = lazyModule(() => import('./scenario-gallery.js'));

export const loadGallery = gallery.load;

export const ScenarioGallery = gallery.component((module) => module.ScenarioGallery);
