import { lazyComponent } from '../../../ui/lazy-component.js';

const loadHelp = () => import('./index.js');

export const GlossaryTooltip = lazyComponent(async () => (await loadHelp()).GlossaryTooltip, null);
export const HelpSheet = lazyComponent(async () => (await loadHelp()).HelpSheet);
