import { enPictureExport, type PictureExportWords } from '../en/picture-export.js';
import type { Language } from '../languages.js';
import { zhPictureExport } from '../zh/picture-export.js';

/** Loaded with pictures and clips. */
export const pictureExportWords: Readonly<Record<Language, PictureExportWords>> = {
  en: enPictureExport,
  zh: zhPictureExport,
};
