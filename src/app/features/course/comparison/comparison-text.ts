import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { capabilityComparisonWords } from '../../../../i18n/catalogs/capability-comparisons.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { describeRows } from './describe-rows.js';
import { describeVerdict } from './describe-verdict.js';
import { COMPARISON_SIDES, type ComparisonSide } from '../../../../teaching/comparison/run-pair.js';
import type { TrialOutcome } from '../../../../teaching/comparison/trial-verdict.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { Headline } from '../../../../i18n/phrases.js';
import { headlineForMoment } from '../../../diagrams/headline/headline-content.js';
import type { PairedRuns } from './paired-runs.js';

export interface ComparisonRowText extends Headline {
  /** Continues the title. */
  readonly figures?: string;
  /** The name of the run beside the slider. */
  readonly shortName: string;
  /** The name of the button that leaves the comparison for this run. */
  readonly open: string;
  /** Says that a headline is about this run. */
  readonly inRun: (title: string) => string;
}

export interface ComparisonText extends Record<ComparisonSide, ComparisonRowText> {
  readonly headline: Headline;
}

export function describeComparison(
  { compared }: PairedRuns,
  trials: TrialOutcome | null,
  page: Words,
  language: Language,
): ComparisonText {
  if ('capability' in compared) {
    const words = capabilityWords[language];
    const texts = capabilityComparisonWords[language][compared.capability];
    const row = (side: ComparisonSide): ComparisonRowText => ({
      ...texts[side],
      shortName: words.halves[side],
      open: words.open(texts[side].title),
      inRun: words.inHalf[side],
    });
    const title = words.headline(words.names[compared.capability]);
    return { headline: { title, why: texts.setup }, without: row('without'), with: row('with') };
  }
  const words = setupComparisonWords[language];
  const texts = describeRows(compared, page, language);
  const row = (side: ComparisonSide): ComparisonRowText => ({
    ...texts[side],
    shortName: words.rows[side],
    open: words.continueIn(texts[side].label),
    inRun: (title) => words.inRun(texts[side].label, title),
  });
  return {
    headline: describeVerdict(compared, trials, page, language),
    without: row('without'),
    with: row('with'),
  };
}

/**
 * Returns the text of the stop at the clock's time, or null if neither run stops then. If both do, the second title takes
 * the place of the explanation.
 */
export function comparisonStopHeadline(
  { compared, sides, clock }: PairedRuns,
  text: ComparisonText,
  page: Words,
  language: Language,
): (Headline & { readonly side: ComparisonSide }) | null {
  const { time } = clock.getState();
  function headlinesOf(side: ComparisonSide): readonly Headline[] {
    if ('capability' in compared)
      return compared.stops[side]
        .filter(({ at }) => at === time)
        .map(({ title, why }) => ({
          title: localizeText(title, language),
          why: localizeText(why, language),
        }));
    const { stopTimes, raftarium } = sides[side];
    return stopTimes.includes(time) ? [headlineForMoment(raftarium.playhead().moment, page)] : [];
  }
  const [first, second] = COMPARISON_SIDES.flatMap((side) =>
    headlinesOf(side).map((one) => ({ ...one, side, title: text[side].inRun(one.title) })),
  );
  return first === undefined ? null : { ...first, ...(second && { why: second.title }) };
}
