import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./panel.js');

/* Fetched when the user first changes the members or bets on them. */
export const MembersPanel = fetched(async () => (await load()).MembersPanel);
export const MembersHeadline = fetched(async () => (await load()).MembersHeadline);

/* Fetched with a scenario about members. */
export const MemberActs = fetched(async () => (await import('./acts.js')).MemberActs, null);
export const ToBet = fetched(async () => (await import('./acts.js')).ToBet, null);
