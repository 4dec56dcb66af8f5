import { lazyComponent } from '../../../ui/lazy-component.js';

const loadPseudocode = () => import('./index.js');

export const PseudocodePanel = lazyComponent(async () => (await loadPseudocode()).PseudocodePanel);
