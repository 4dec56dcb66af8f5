import { enBranches, type BranchesWords } from '../en/branches.js';
import type { Language } from '../languages.js';
import { zhBranches } from '../zh/branches.js';

/** The text of the branch list and comparison, loaded with them. */
export const branchesWords: Readonly<Record<Language, BranchesWords>> = {
  en: enBranches,
  zh: zhBranches,
};
