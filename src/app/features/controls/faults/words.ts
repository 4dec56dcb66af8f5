import type { FaultWords } from '../../../../i18n/en/fault-controls.js';
import { faultWords } from '../../../../i18n/catalogs/fault-controls.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function useFaultWords(): FaultWords {
  return useLocalizedCatalog(faultWords);
}
