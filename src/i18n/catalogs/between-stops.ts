import { enBetweenStops, type BetweenStopsWords } from '../en/between-stops.js';
import type { Language } from '../languages.js';
import { zhBetweenStops } from '../zh/between-stops.js';

/** The text shown between scenario stops. It is loaded with the store, which computes each line's reading time. */
export const betweenStopsWords: Readonly<Record<Language, BetweenStopsWords>> = {
  en: enBetweenStops,
  zh: zhBetweenStops,
};
