import { enDiskLogComparison, type DiskLogComparisonWords } from '../en/saved-logs.js';
import type { Language } from '../languages.js';
import { zhDiskLogComparison } from '../zh/saved-logs.js';

export const diskLogComparisonWords: Readonly<Record<Language, DiskLogComparisonWords>> = {
  en: enDiskLogComparison,
  zh: zhDiskLogComparison,
};
