import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import { bugPhrase } from '../../../../i18n/describe/deviations.js';
import type { Words } from '../../../../i18n/en/words.js';
import { formatViolationHeadline } from '../../../../i18n/format-headlines.js';
import { formatPhrase, joinSentences } from '../../../../i18n/phrases.js';
import type { Expectation } from '../../../../teaching/scenarios/expectation.js';
import { currentHeadline } from '../../../diagrams/headline/current-headline.js';
import { findMode } from '../../../store/modes/mode-stack.js';
import type { AppState } from '../../../store/state/app-state.js';

/** The violation to show for a run: the one that its scenario or challenge expects, or else the first. */
export function primaryViolationOf(
  violations: readonly SafetyViolation[],
  expectations: readonly Expectation[],
): SafetyViolation | undefined {
  const goal = expectations.findLast((one) => 'violation' in one && !('never' in one));
  const goalProperty = goal !== undefined && 'violation' in goal ? goal.violation : null;
  return violations.find(({ property }) => property === goalProperty) ?? violations[0];
}

/** Returns the second line of a broken run's headline. It is about the current event's violation, or else `primary`. */
export function violationNoticeOf(
  state: AppState,
  primary: SafetyViolation,
  words: Words,
): { readonly violation: SafetyViolation; readonly name: string; readonly text: string } {
  const { safety, world } = state.moment;
  const current = safety.violations.findLast(({ event }) => event === world.events);
  const violation = current ?? primary;
  const name = words.safety.violatedAt(words.safety.properties[violation.property]);
  const { why = '' } = current
    ? currentHeadline(state, words)
    : formatViolationHeadline(words.facts, violation);
  return { violation, name, text: words.headline.broken(name, withBugName(why, state, words)) };
}

/** In a bug's demonstration, starts an explanation with the name of that bug, unless the explanation has it. */
export function withBugName(
  why: string,
  { modeStack, moment }: AppState,
  { facts }: Words,
): string {
  const [bug] = Object.values(moment.world.oddities.mistakes);
  if (bug === undefined || findMode(modeStack, 'counterexample') === undefined) return why;
  const name = formatPhrase(facts, bugPhrase(bug));
  return why.includes(name) ? why : joinSentences(facts, [name, why]);
}
