import { enPredict, type PredictWords } from '../en/predict.js';
import type { Language } from '../languages.js';
import { zhPredict } from '../zh/predict.js';

/** The text of Predict, loaded with that feature. */
export const predictWords: Readonly<Record<Language, PredictWords>> = {
  en: enPredict,
  zh: zhPredict,
};
