import { enDiskLogComparison, type DiskLogComparisonWords } from '../en/disk-log-comparison.js';
import type { Language } from '../languages.js';
import { zhDiskLogComparison } from '../zh/disk-log-comparison.js';

export const diskLogComparisonWords: Readonly<Record<Language, DiskLogComparisonWords>> = {
  en: enDiskLogComparison,
  zh: zhDiskLogComparison,
};
