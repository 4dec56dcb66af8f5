import { enProof, type ProofWords } from '../en/proof.js';
import type { Language } from '../languages.js';
import { zhProof } from '../zh/proof.js';

/** Loaded when a safety property breaks. */
export const proofWords: Readonly<Record<Language, ProofWords>> = { en: enProof, zh: zhProof };
