import { enMembershipChange, type MembershipChangeWords } from '../en/membership-change.js';
import type { Language } from '../languages.js';
import { zhMembershipChange } from '../zh/membership-change.js';

/** The text of the membership change diagrams, loaded with them. */
export const membershipChangeWords: Readonly<Record<Language, MembershipChangeWords>> = {
  en: enMembershipChange,
  zh: zhMembershipChange,
};
