import { fetched } from '../../ui/lazy-component.js';
import { Links } from '../../diagrams/stage/links.js';

export const loadFaults = () => import('./index.js');

export const FaultLayer = fetched(async () => (await loadFaults()).FaultLayer, Links);
export const OddRings = fetched(async () => (await loadFaults()).OddRings, null);
export const GroupNumbers = fetched(async () => (await loadFaults()).GroupNumbers, null);
export const LinkInspector = fetched(async () => (await loadFaults()).LinkInspector);
export const HandPanel = fetched(async () => (await loadFaults()).HandPanel);
export const ToolCard = fetched(async () => (await loadFaults()).ToolCard);
