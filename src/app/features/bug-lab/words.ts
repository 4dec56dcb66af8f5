import { bugLabWords } from '../../../i18n/catalogs/bug-lab.js';
import type { BugLabWords } from '../../../i18n/en/bug-lab.js';
import { violationProofWords } from '../../../i18n/catalogs/violation-proof.js';
import type { ViolationProofWords } from '../../../i18n/en/violation-proof.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useBugLabWords(): BugLabWords {
  return useCatalogWords(bugLabWords);
}

export function useViolationProofWords(): ViolationProofWords {
  return useCatalogWords(violationProofWords);
}
