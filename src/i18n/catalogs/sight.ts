import { enSight, type SightWords } from '../en/sight.js';
import type { Language } from '../languages.js';
import { zhSight } from '../zh/sight.js';

/** Loaded when the user looks at one node's knowledge. */
export const sightWords: Readonly<Record<Language, SightWords>> = { en: enSight, zh: zhSight };
