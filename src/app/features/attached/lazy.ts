import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./parts.js');

/* Fetched when the page is attached to real nodes, or about to be. */
export const AttachDialog = fetched(async () => (await load()).AttachDialog);
export const AttachedBar = fetched(async () => (await load()).AttachedBar);
export const AttachedNotice = fetched(async () => (await load()).AttachedNotice);
export const SaveRecording = fetched(async () => (await load()).SaveRecording, null);
export const RealActions = fetched(async () => (await load()).RealActions, null);
