import { enChapters, type ChapterWords } from '../en/lesson-chapters.js';
import type { Language } from '../languages.js';
import { zhChapters } from '../zh/lesson-chapters.js';

export const chapterWords: Readonly<Record<Language, ChapterWords>> = {
  en: enChapters,
  zh: zhChapters,
};
