import { fetched } from '../../ui/lazy-component.js';
import { Links } from '../../diagrams/stage/links.js';

const load = () => import('./parts.js');

/* Fetched when the page is idle: the fault tools. */
export const FaultLayer = fetched(async () => (await load()).FaultLayer, Links);
export const OddRings = fetched(async () => (await load()).OddRings, null);
export const GroupNumbers = fetched(async () => (await load()).GroupNumbers, null);
export const LinkInspector = fetched(async () => (await load()).LinkInspector);
export const HandPanel = fetched(async () => (await load()).HandPanel);
export const ToolCard = fetched(async () => (await load()).ToolCard);
