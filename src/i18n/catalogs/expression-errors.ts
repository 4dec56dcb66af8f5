import { enExpressionErrors } from '../en/expression-errors.js';
import type { Language } from '../languages.js';
import { zhExpressionErrors } from '../zh/expression-errors.js';

/** The error messages for expressions, loaded when a line of Figure 2 is edited. */
export const expressionErrorWords: Readonly<Record<Language, typeof enExpressionErrors>> = {
  en: enExpressionErrors,
  zh: zhExpressionErrors,
};
