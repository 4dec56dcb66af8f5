import { enRuleNames, type RuleNameWords } from '../en/rule-names.js';
import type { Language } from '../languages.js';
import { zhRuleNames } from '../zh/rule-names.js';

/** The names of Raft's rules. They are a catalog, because the judge needs them without the page's other text. */
export const ruleNameWords: Readonly<Record<Language, RuleNameWords>> = {
  en: enRuleNames,
  zh: zhRuleNames,
};
