import type { BugName } from '../../core/edits/bugs.js';
import { enBugNames } from '../en/bug-names.js';
import type { Language } from '../languages.js';
import { zhBugNames } from '../zh/bug-names.js';

/** The names of the bugs, for programs that need none of the page's other text. */
export const bugNameWords: Readonly<Record<Language, Readonly<Record<BugName, string>>>> = {
  en: enBugNames,
  zh: zhBugNames,
};
