import { enBranches, type BranchesWords } from '../en/branches.js';
import type { Language } from '../languages.js';
import { zhBranches } from '../zh/branches.js';

/** Loaded with the list of branches or their comparison. */
export const branchesWords: Readonly<Record<Language, BranchesWords>> = {
  en: enBranches,
  zh: zhBranches,
};
