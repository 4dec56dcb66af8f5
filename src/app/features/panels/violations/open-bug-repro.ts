import { demonstrationWords } from '../../../../i18n/catalogs/demonstrations.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import type { DemonstrationWords } from '../../../../i18n/en/demonstrations.js';
import {
  findMeasuredHarm,
  type DemonstrationEnd,
  type MeasuredHarm,
} from '../../../../teaching/bug-lab/demonstration-end.js';
import { runSetupOfRepro } from '../../../../teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import type { Raftarium } from '../../../store/store.js';
import { SHOWN_RULES_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';
import { outlineDemonstration } from './demonstration-outline.js';

/** Opens the shortest run that shows a bug. */
export function openBugRepro(raftarium: Raftarium, bug: BugName): void {
  raftarium.drafts.write(SHOWN_RULES_DRAFT_KEY, BUG_EDITS[bug]);
  const [origin, harm] = [runSetupOfRepro(bug, BUG_REPROS[bug]), findMeasuredHarm(bug)];
  const outline = outlineDemonstration(origin, bug, ({ world }) => world.events === harm?.event);
  const end = describeEnd(bug, outline!.stops.at(-1)!.events!, harm);
  raftarium.showCounterexample(origin, { outline, end });
  playFromStart(raftarium);
}

function describeEnd(bug: BugName, event: number, harm: MeasuredHarm | null): DemonstrationEnd {
  const cause = (words: DemonstrationWords): string => words.bugs[bug].cause;
  const ownTitle = demonstrationWords.en.bugs[bug].harm !== undefined && {
    title: inAllLanguages(demonstrationWords, (words) => words.bugs[bug].harm!),
  };
  if (harm === null) return { event, why: inAllLanguages(demonstrationWords, cause), ...ownTitle };
  const textsOf = (words: DemonstrationWords) => words.harms[harm.metric](harm);
  return {
    event,
    title: inAllLanguages(demonstrationWords, (words) => textsOf(words)[0]),
    why: inAllLanguages(demonstrationWords, (words) =>
      `${cause(words)}${words.gap}${textsOf(words)[1]}`.trim(),
    ),
    badge: inAllLanguages(demonstrationWords, (words) => textsOf(words)[2]),
    ...ownTitle,
  };
}

/** Plays the run that was just opened, unless the user prefers reduced motion. */
export function playFromStart(raftarium: Raftarium): void {
  raftarium.pause();
  if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) raftarium.play();
}
