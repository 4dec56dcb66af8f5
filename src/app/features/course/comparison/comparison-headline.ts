import type { CapabilityWords } from '../../../../i18n/en/capabilities.js';
import type { Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { Headline } from '../../../../i18n/phrases.js';
import { COMPARISON_SIDES, type PairedRuns } from './paired-runs.js';

/**
 * Returns the text of the stop at a time, or null if neither scenario stops then. If both do, the second title takes the
 * place of the explanation.
 */
export function comparisonStopHeadline(
  { stops }: Pick<PairedRuns, 'stops'>,
  time: number,
  words: CapabilityWords,
  language: Language,
): Headline | null {
  const [first, second] = COMPARISON_SIDES.flatMap((side) =>
    stops[side]
      .filter(({ at }) => at === time)
      .map(({ title, why }) => ({
        title: words.inHalf[side](localizeText(title, language)),
        why: localizeText(why, language),
      })),
  );
  return first === undefined ? null : { title: first.title, why: second?.title ?? first.why };
}
