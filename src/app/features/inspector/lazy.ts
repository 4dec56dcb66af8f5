import { lazyComponent } from '../../ui/lazy-component.js';

const loadInspector = () => import('./index.js');

export const NodeInspector = lazyComponent(async () => (await loadInspector()).NodeInspector);
export const MessageInspector = lazyComponent(async () => (await loadInspector()).MessageInspector);
