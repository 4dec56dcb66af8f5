import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./parts.js');

/* The past, in events and votes: fetched once there is room for it, or somebody asks. */
export const Feed = fetched(async () => (await load()).Feed);
export const Lately = fetched(async () => (await load()).Lately, null);
export const VotesByTerm = fetched(async () => (await load()).VotesByTerm);
