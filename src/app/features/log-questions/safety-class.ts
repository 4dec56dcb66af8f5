import type { EntrySafety } from '../../../teaching/log-questions/log-question.js';

/** An entry that every future leader will have looks like a committed one. */
export const safetyClass = (safety: EntrySafety): string =>
  safety === 'safe' ? 'committed' : safety;
