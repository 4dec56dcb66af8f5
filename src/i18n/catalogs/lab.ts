import { enLab, type LabWords } from '../en/lab.js';
import type { Language } from '../languages.js';
import { zhLab } from '../zh/lab.js';

/** Loaded with the bug lab. */
export const labWords: Readonly<Record<Language, LabWords>> = { en: enLab, zh: zhLab };
