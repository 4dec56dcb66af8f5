import { enQuestions, type QuestionWords } from '../en/questions.js';
import type { Language } from '../languages.js';
import { zhQuestions } from '../zh/questions.js';

/** The text of the questions, loaded with the list of scenarios. */
export const questionWords: Readonly<Record<Language, QuestionWords>> = {
  en: enQuestions,
  zh: zhQuestions,
};
