import { enExport, type ExportWords } from '../en/picture.js';
import type { Language } from '../languages.js';
import { zhExport } from '../zh/picture.js';

/** Loaded with pictures and clips. */
export const exportWords: Readonly<Record<Language, ExportWords>> = {
  en: enExport,
  zh: zhExport,
};
