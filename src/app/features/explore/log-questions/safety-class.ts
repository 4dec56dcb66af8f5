import type { EntrySafety } from '../../../../teaching/log-questions/log-question.js';

/** Returns the CSS class for an entry's safety. An entry that every future leader will have is styled as committed. */
export const safetyClass = (safety: EntrySafety): string =>
  safety === 'safe' ? 'committed' : safety;
