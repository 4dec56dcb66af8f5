import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./parts.js');

/* Fetched when the user opens the lab, or when a safety property is violated. */
export const Lab = fetched(async () => (await load()).Lab);
export const Broken = fetched(async () => (await load()).Broken);
export const Verdict = fetched(async () => (await load()).Verdict);
export const Majorities = fetched(async () => (await load()).Majorities, null);
export const EntryMark = fetched(async () => (await load()).EntryMark, null);
