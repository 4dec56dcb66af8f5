import { fetched } from '../../ui/lazy-component.js';

const loadAttached = () => import('./index.js');

export const AttachDialog = fetched(async () => (await loadAttached()).AttachDialog);
export const AttachedBar = fetched(async () => (await loadAttached()).AttachedBar);
export const AttachedNotice = fetched(async () => (await loadAttached()).AttachedNotice);
export const SaveRecording = fetched(async () => (await loadAttached()).SaveRecording, null);
export const RealActions = fetched(async () => (await loadAttached()).RealActions, null);
