import { labWords } from '../../../i18n/catalogs/lab.js';
import type { LabWords } from '../../../i18n/en/lab.js';
import { proofWords } from '../../../i18n/catalogs/proof.js';
import type { ProofWords } from '../../../i18n/en/proof.js';
import { useWordsOf } from '../../ui/app-context.js';

export function useLabWords(): LabWords {
  return useWordsOf(labWords);
}

export function useProofWords(): ProofWords {
  return useWordsOf(proofWords);
}
