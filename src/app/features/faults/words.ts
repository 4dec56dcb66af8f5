import type { FaultWords } from '../../../i18n/en/faults.js';
import { faultWords } from '../../../i18n/catalogs/faults.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useFaultWords(): FaultWords {
  return useCatalogWords(faultWords);
}
