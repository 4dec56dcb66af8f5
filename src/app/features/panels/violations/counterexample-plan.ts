import type { BugName } from '../../../../core/edits/bugs.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { Origin } from '../../../../core/simulation/world.js';
import { demonstrationWords } from '../../../../i18n/catalogs/demonstrations.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import type { DemonstrationWords } from '../../../../i18n/en/demonstrations.js';
import {
  findMeasuredHarm,
  type DemonstrationEnd,
  type MeasuredHarm,
} from '../../../../teaching/bug-lab/demonstration-end.js';
import type { CounterexamplePlan, CounterexampleSubject } from '../../../store/state/app-state.js';
import { outlineDemonstration } from './demonstration-outline.js';

/** A stall is plain after this many simulated ms, which cover a write and several election timeouts. */
const PLAIN_STALL_MS = 1500;

/** Works out where a counterexample's run pauses, and what the page says there. */
export function planCounterexample(
  origin: Origin,
  subject: CounterexampleSubject,
): CounterexamplePlan {
  if (subject.kind !== 'bug') {
    const showsHarm = subject.kind === 'stall' ? createStallTest(subject.event) : undefined;
    return { subject, outline: outlineDemonstration(origin, null, showsHarm) };
  }
  const { bug } = subject;
  const harm = findMeasuredHarm(bug);
  const outline = outlineDemonstration(origin, bug, ({ world }) => world.events === harm?.event);
  const lastEvent = outline?.stops.at(-1)?.events;
  return { subject, outline, ...(lastEvent && { end: describeEnd(bug, lastEvent, harm) }) };
}

/** Returns a function that gets the moments of a run in order, and accepts those at which its stall is plain. */
function createStallTest(firstEvent: number): (moment: Moment) => boolean {
  let plainAt = Infinity;
  return ({ world }) => {
    if (world.events === firstEvent) plainAt = world.time + PLAIN_STALL_MS;
    return world.time >= plainAt;
  };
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
