import { enExpressionErrors } from '../en/slips.js';
import type { Language } from '../languages.js';
import { zhExpressionErrors } from '../zh/slips.js';

/** Loaded when a line of Figure 2 is edited. */
export const expressionErrorWords: Readonly<Record<Language, typeof enExpressionErrors>> = {
  en: enExpressionErrors,
  zh: zhExpressionErrors,
};
