import { enViolationProof, type ViolationProofWords } from '../en/violation-proof.js';
import type { Language } from '../languages.js';
import { zhViolationProof } from '../zh/violation-proof.js';

/** The texts that explain a safety violation. They are loaded when a safety property is violated. */
export const violationProofWords: Readonly<Record<Language, ViolationProofWords>> = {
  en: enViolationProof,
  zh: zhViolationProof,
};
