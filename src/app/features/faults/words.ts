import type { FaultWords } from '../../../i18n/en/faults.js';
import { faultWords } from '../../../i18n/catalogs/faults.js';
import { useWordsOf } from '../../ui/app-context.js';

export function useFaultWords(): FaultWords {
  return useWordsOf(faultWords);
}
