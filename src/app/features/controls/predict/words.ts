import type { PredictWords } from '../../../../i18n/en/predict.js';
import { predictWords } from '../../../../i18n/catalogs/predict.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function usePredictWords(): PredictWords {
  return useLocalizedCatalog(predictWords);
}
