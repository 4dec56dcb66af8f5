import { enWhy, type WhyWords } from '../en/why.js';
import type { Language } from '../languages.js';
import { zhWhy } from '../zh/why.js';

/** Loaded with the details of a message. */
export const whyWords: Readonly<Record<Language, WhyWords>> = { en: enWhy, zh: zhWhy };
