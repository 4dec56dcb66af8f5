import { enWhichRaft, type WhichRaftWords } from '../en/which-raft.js';
import type { Language } from '../languages.js';
import { zhWhichRaft } from '../zh/which-raft.js';

/** Loaded with the setup of a run. */
export const whichRaftWords: Readonly<Record<Language, WhichRaftWords>> = {
  en: enWhichRaft,
  zh: zhWhichRaft,
};
