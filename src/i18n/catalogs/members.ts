import { enMembers, type MemberWords } from '../en/members.js';
import type { Language } from '../languages.js';
import { zhMembers } from '../zh/members.js';

/** Loaded with the diagrams of a membership change. */
export const memberWords: Readonly<Record<Language, MemberWords>> = {
  en: enMembers,
  zh: zhMembers,
};
