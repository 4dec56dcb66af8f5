import { enMembershipChange, type MembershipChangeWords } from '../en/membership-change.js';
import type { Language } from '../languages.js';
import { zhMembershipChange } from '../zh/membership-change.js';

/** Loaded with the diagrams of a membership change. */
export const membershipChangeWords: Readonly<Record<Language, MembershipChangeWords>> = {
  en: enMembershipChange,
  zh: zhMembershipChange,
};
