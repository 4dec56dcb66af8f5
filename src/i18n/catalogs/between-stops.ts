import { enBetweenStops, type BetweenStopsWords } from '../en/between-stops.js';
import type { Language } from '../languages.js';
import { zhBetweenStops } from '../zh/between-stops.js';

/** Loaded with the store, which gives a line the time that it takes to read. */
export const betweenStopsWords: Readonly<Record<Language, BetweenStopsWords>> = {
  en: enBetweenStops,
  zh: zhBetweenStops,
};
