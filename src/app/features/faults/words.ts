import type { FaultWords } from '../../../i18n/en/fault-controls.js';
import { faultWords } from '../../../i18n/catalogs/fault-controls.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useFaultWords(): FaultWords {
  return useCatalogWords(faultWords);
}
