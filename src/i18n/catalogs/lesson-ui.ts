import { enLessonUi, type LessonWords } from '../en/lesson-ui.js';
import type { Language } from '../languages.js';
import { zhLessonUi } from '../zh/lesson-ui.js';

/** The text of the lesson controls, loaded with the lessons. */
export const lessonWords: Readonly<Record<Language, LessonWords>> = {
  en: enLessonUi,
  zh: zhLessonUi,
};
