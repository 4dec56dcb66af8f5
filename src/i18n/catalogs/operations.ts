import { enOperations, type OperationWords } from '../en/operations.js';
import type { Language } from '../languages.js';
import { zhOperations } from '../zh/operations.js';

/** Loaded with the first cluster that goes beyond Figure 2. */
export const operationWords: Readonly<Record<Language, OperationWords>> = {
  en: enOperations,
  zh: zhOperations,
};
