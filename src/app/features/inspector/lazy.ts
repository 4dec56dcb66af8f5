import { fetched } from '../../ui/lazy-component.js';

const loadInspector = () => import('./index.js');

export const NodeInspector = fetched(async () => (await loadInspector()).NodeInspector);
export const MessageInspector = fetched(async () => (await loadInspector()).MessageInspector);
