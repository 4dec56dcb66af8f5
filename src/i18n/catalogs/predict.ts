import { enPredict, type PredictWords } from '../en/predict.js';
import type { Language } from '../languages.js';
import { zhPredict } from '../zh/predict.js';

/** Loaded with predictions. */
export const predictWords: Readonly<Record<Language, PredictWords>> = {
  en: enPredict,
  zh: zhPredict,
};
