import { enViolationProof, type ViolationProofWords } from '../en/violation-proof.js';
import type { Language } from '../languages.js';
import { zhViolationProof } from '../zh/violation-proof.js';

/** Loaded when a safety property breaks. */
export const violationProofWords: Readonly<Record<Language, ViolationProofWords>> = {
  en: enViolationProof,
  zh: zhViolationProof,
};
