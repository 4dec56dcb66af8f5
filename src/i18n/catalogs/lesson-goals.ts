import { enLessonGoals, type LessonGoalWords } from '../en/lesson-goals.js';
import type { Language } from '../languages.js';
import { zhLessonGoals } from '../zh/lesson-goals.js';

/** The text of the lessons' goals, loaded when a student opens one. */
export const lessonGoalWords: Readonly<Record<Language, LessonGoalWords>> = {
  en: enLessonGoals,
  zh: zhLessonGoals,
};
