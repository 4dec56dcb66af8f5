import { fetched } from '../../ui/lazy-component.js';

const loadFeed = () => import('./index.js');

export const Feed = fetched(async () => (await loadFeed()).Feed);
export const Lately = fetched(async () => (await loadFeed()).Lately, null);
export const VotesByTerm = fetched(async () => (await loadFeed()).VotesByTerm);
