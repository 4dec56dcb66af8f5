import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import { reasonPhrase } from '../../../../i18n/describe/reasons.js';
import { violationTitle } from '../../../../i18n/describe/violations.js';
import type { Words } from '../../../../i18n/en/words.js';
import { type Headline, type PhraseTemplates, formatHeadline } from '../../../../i18n/phrases.js';
import { brokenRuleReason } from '../../../../teaching/headline/subject-reasons.js';
import type { Expectation } from '../../../../teaching/scenarios/expectation.js';
import { currentHeadline } from '../../../diagrams/headline/current-headline.js';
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
    : violationHeadline(words.facts, violation);
  return { violation, name, text: words.headline.broken(name, why) };
}

/** Says what happened in a violation, and which rule that breaks. */
export const violationHeadline = (texts: PhraseTemplates, violation: SafetyViolation): Headline =>
  formatHeadline(texts, [violationTitle(violation), reasonPhrase(brokenRuleReason(violation))]);
