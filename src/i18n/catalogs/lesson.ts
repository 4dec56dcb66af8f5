import { enLesson, type LessonWords } from '../en/lesson.js';
import type { Language } from '../languages.js';
import { zhLesson } from '../zh/lesson.js';

/** Loaded with the lessons. */
export const lessonWords: Readonly<Record<Language, LessonWords>> = { en: enLesson, zh: zhLesson };
