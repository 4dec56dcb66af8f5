import { fetched } from '../../ui/lazy-component.js';

export const loadBugLab = () => import('./index.js');

export const Lab = fetched(async () => (await loadBugLab()).Lab);
export const Broken = fetched(async () => (await loadBugLab()).Broken);
export const Verdict = fetched(async () => (await loadBugLab()).Verdict);
export const Majorities = fetched(async () => (await loadBugLab()).Majorities, null);
export const EntryMark = fetched(async () => (await loadBugLab()).EntryMark, null);
