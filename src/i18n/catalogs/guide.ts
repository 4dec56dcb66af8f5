import { enGuide, type GuideWords } from '../en/guide.js';
import type { Language } from '../languages.js';
import { zhGuide } from '../zh/guide.js';

/** Loaded with the help or the invitation. */
export const guideWords: Readonly<Record<Language, GuideWords>> = { en: enGuide, zh: zhGuide };
