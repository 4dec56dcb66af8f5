import { enOperations, type OperationWords } from '../en/operations.js';
import type { Language } from '../languages.js';
import { zhOperations } from '../zh/operations.js';

/** Loaded with the first cluster that has capabilities. */
export const operationWords: Readonly<Record<Language, OperationWords>> = {
  en: enOperations,
  zh: zhOperations,
};
