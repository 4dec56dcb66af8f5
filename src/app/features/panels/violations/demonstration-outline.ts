import type { Moment } from '../../../../core/history/moment.js';
import type { Origin } from '../../../../core/simulation/world.js';
import { betweenStopsWords } from '../../../../i18n/catalogs/between-stops.js';
import { findDemonstrationStops } from '../../../../teaching/bug-lab/demonstration-stops.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import type { ScenarioOutline } from '../../../../teaching/scenarios/story-items.js';
import { numberStops } from '../../../../teaching/story/scenario-outline.js';

const hintFor = (key: 'beforeWrongStep' | 'beforeHarm'): LocalizedText => ({
  en: betweenStopsWords.en[key],
  zh: betweenStopsWords.zh[key],
});

/**
 * Returns the stops with which a bug or an edited rule plays like a scenario: the first wrong step, and the harm.
 * `showsHarm` recognises a harm that is neither a violation nor a crash. Returns undefined if the run does no harm.
 */
export function outlineDemonstration(
  origin: Origin,
  showsHarm?: (moment: Moment) => boolean,
): ScenarioOutline | undefined {
  const found = findDemonstrationStops(origin, showsHarm);
  if (found === null) return undefined;
  const { wrongStep, harm } = found;
  const first = { ...(wrongStep ?? harm), watch: hintFor('beforeWrongStep'), pauses: true };
  const stops = numberStops(
    { at: 0, events: 0 },
    wrongStep === null ? [] : [first],
    wrongStep === null ? first : { ...harm, watch: hintFor('beforeHarm'), pauses: true },
  );
  return { stops, script: [], recordedUntil: 0 };
}
