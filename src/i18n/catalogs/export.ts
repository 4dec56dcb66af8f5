import { enPictureExport, type PictureExportWords } from '../en/export.js';
import type { Language } from '../languages.js';
import { zhPictureExport } from '../zh/export.js';

/** Loaded with pictures and clips. */
export const pictureExportWords: Readonly<Record<Language, PictureExportWords>> = {
  en: enPictureExport,
  zh: zhPictureExport,
};
