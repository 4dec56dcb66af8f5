import { fetched } from '../../ui/lazy-component.js';

export const loadNodeKnowledge = () => import('./index.js');

export const KnownOthers = fetched(async () => (await loadNodeKnowledge()).KnownOthers);
export const KnownRow = fetched(async () => (await loadNodeKnowledge()).KnownRow, null);
export const SightHeadline = fetched(async () => (await loadNodeKnowledge()).SightHeadline);
export const KnownNodes = fetched(async () => (await loadNodeKnowledge()).KnownNodes, null);
export const SightInWords = fetched(async () => (await loadNodeKnowledge()).SightInWords, null);
