import { fetched } from '../../ui/lazy-component.js';

const loadPseudocode = () => import('./index.js');

export const CodePanel = fetched(async () => (await loadPseudocode()).CodePanel);
