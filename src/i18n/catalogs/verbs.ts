import { enVerbs, type VerbWords } from '../en/verbs.js';
import type { Language } from '../languages.js';
import { zhVerbs } from '../zh/verbs.js';

/** Loaded with the announcements, and with the panels that describe messages. */
export const verbWords: Readonly<Record<Language, VerbWords>> = { en: enVerbs, zh: zhVerbs };
