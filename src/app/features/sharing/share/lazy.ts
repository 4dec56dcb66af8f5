import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadShare = () => import('./index.js');

export const SenderNoteHeadline = lazyComponent(async () => (await loadShare()).SenderNoteHeadline);
export const ShareForm = lazyComponent(async () => (await loadShare()).ShareForm);
