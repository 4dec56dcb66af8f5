import { enHelp, type HelpWords } from '../en/help.js';
import type { Language } from '../languages.js';
import { zhHelp } from '../zh/help.js';

/** The text of the Help screen, loaded with that screen. */
export const helpWords: Readonly<Record<Language, HelpWords>> = { en: enHelp, zh: zhHelp };
