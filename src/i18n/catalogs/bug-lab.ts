import { enBugLab, type BugLabWords } from '../en/bug-lab.js';
import type { Language } from '../languages.js';
import { zhBugLab } from '../zh/bug-lab.js';

/** The text of "Break it", loaded with that feature. */
export const bugLabWords: Readonly<Record<Language, BugLabWords>> = { en: enBugLab, zh: zhBugLab };
