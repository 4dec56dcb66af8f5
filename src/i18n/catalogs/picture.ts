import { enPicture, type PictureWords } from '../en/picture.js';
import type { Language } from '../languages.js';
import { zhPicture } from '../zh/picture.js';

/** Loaded with pictures and clips. */
export const pictureWords: Readonly<Record<Language, PictureWords>> = {
  en: enPicture,
  zh: zhPicture,
};
