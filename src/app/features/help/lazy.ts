import { fetched } from '../../ui/lazy-component.js';

const loadHelp = () => import('./index.js');

export const Meaning = fetched(async () => (await loadHelp()).Meaning, null);
export const Invitation = fetched(async () => (await loadHelp()).Invitation, null);
export const Help = fetched(async () => (await loadHelp()).Help);
