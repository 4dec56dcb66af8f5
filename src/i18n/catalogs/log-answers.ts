import { enLogAnswers } from '../en/log-answers.js';
import type { Language } from '../languages.js';
import type { PhraseTemplates } from '../phrases.js';
import { zhLogAnswers } from '../zh/log-answers.js';

/** The templates for the phrases of `describe/log-answers.ts`. */
export const logAnswerWords: Readonly<Record<Language, PhraseTemplates>> = {
  en: enLogAnswers,
  zh: zhLogAnswers,
};
