import { fetched } from '../../ui/lazy-component.js';

const loadMembers = () => import('./index.js');

export const Tallies = fetched(async () => (await loadMembers()).Tallies, null);
export const MembersPanel = fetched(async () => (await loadMembers()).MembersPanel);
export const MembersHeadline = fetched(async () => (await loadMembers()).MembersHeadline);
export const MemberActs = fetched(async () => (await loadMembers()).MemberActs, null);
export const ToBet = fetched(async () => (await loadMembers()).ToBet, null);
export const Bet = fetched(async () => (await loadMembers()).Bet);
export const ChangeSteps = fetched(async () => (await loadMembers()).ChangeSteps, null);
