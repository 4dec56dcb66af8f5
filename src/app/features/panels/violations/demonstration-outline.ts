import type { BugName } from '../../../../core/edits/bugs.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { Origin } from '../../../../core/simulation/world.js';
import { demonstrationWords } from '../../../../i18n/catalogs/demonstrations.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import type {
  BugDemonstrationTexts,
  DemonstrationWords,
} from '../../../../i18n/en/demonstrations.js';
import { findDemonstrationStops } from '../../../../teaching/bug-lab/demonstration-stops.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import type { ScenarioOutline } from '../../../../teaching/scenarios/story-items.js';
import { numberStops } from '../../../../teaching/story/scenario-outline.js';

const write = (pick: (words: DemonstrationWords) => string): LocalizedText =>
  inAllLanguages(demonstrationWords, pick);

/** Returns one of a bug's optional texts, or undefined if it is not written. */
const findText = (
  bug: BugName | null,
  key: keyof BugDemonstrationTexts,
): LocalizedText | undefined =>
  bug === null || demonstrationWords.en.bugs[bug][key] === undefined
    ? undefined
    : write((words) => words.bugs[bug][key]!);

/**
 * Returns the stops with which a bug or an edited rule plays like a scenario: the first wrong step, and the harm. `bug`
 * is null for an edited rule. `showsHarm` recognises a harm that is neither a violation nor a crash. Returns undefined if
 * the run does no harm.
 */
export function outlineDemonstration(
  origin: Origin,
  bug: BugName | null,
  showsHarm?: (moment: Moment) => boolean,
): ScenarioOutline | undefined {
  const found = findDemonstrationStops(origin, showsHarm);
  if (found === null) return undefined;
  const { wrongStep, harm, setUp } = found;
  const [watchReason, title, why] = [
    findText(bug, 'note'),
    findText(bug, 'mistake'),
    findText(bug, 'instead'),
  ];
  const first = {
    ...(wrongStep ?? harm),
    watch: write((words) =>
      bug === null ? words.setUpOf(setUp) : words.comingUp(words.bugs[bug].setUp),
    ),
    ...(watchReason && { watchReason }),
    // An empty `original` keeps the picture and the explanation of a stop without text.
    ...(title && { title, original: {} }),
    ...(why && { why }),
    pauses: true,
  };
  const watch = write(({ bugs, comingUp, follows }) => {
    const next = bug && bugs[bug].next;
    return next ? comingUp(next) : follows;
  });
  const second = { ...harm, watch, pauses: true };
  const stops = numberStops(
    { at: 0, events: 0 },
    wrongStep === null ? [] : [first],
    wrongStep === null ? first : second,
  );
  return { stops, script: [], recordedUntil: 0 };
}
