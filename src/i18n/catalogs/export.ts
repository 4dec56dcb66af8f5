import { enExport, type ExportWords } from '../en/export.js';
import type { Language } from '../languages.js';
import { zhExport } from '../zh/export.js';

/** Loaded with pictures and clips. */
export const exportWords: Readonly<Record<Language, ExportWords>> = {
  en: enExport,
  zh: zhExport,
};
