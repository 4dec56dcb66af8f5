import { enMembershipChange, type MembershipChangeWords } from '../en/members.js';
import type { Language } from '../languages.js';
import { zhMembershipChange } from '../zh/members.js';

/** Loaded with the diagrams of a membership change. */
export const membershipChangeWords: Readonly<Record<Language, MembershipChangeWords>> = {
  en: enMembershipChange,
  zh: zhMembershipChange,
};
