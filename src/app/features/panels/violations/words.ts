import { bugLabWords } from '../../../../i18n/catalogs/bug-lab.js';
import type { BugLabWords } from '../../../../i18n/en/bug-lab.js';
import { violationProofWords } from '../../../../i18n/catalogs/violation-proof.js';
import type { ViolationProofWords } from '../../../../i18n/en/violation-proof.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function useBugLabWords(): BugLabWords {
  return useLocalizedCatalog(bugLabWords);
}

export function useViolationProofWords(): ViolationProofWords {
  return useLocalizedCatalog(violationProofWords);
}
