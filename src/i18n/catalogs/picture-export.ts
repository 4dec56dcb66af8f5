import { enPictureExport, type PictureExportWords } from '../en/picture-export.js';
import type { Language } from '../languages.js';
import { zhPictureExport } from '../zh/picture-export.js';

/** The text for exporting pictures and clips, loaded with that feature. */
export const pictureExportWords: Readonly<Record<Language, PictureExportWords>> = {
  en: enPictureExport,
  zh: zhPictureExport,
};
