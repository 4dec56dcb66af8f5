import type { Moment } from '../../../core/history/moment.js';
import { descriptionToSave } from '../../../teaching/scenarios/run-description.js';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import { isOnDetour } from '../modes/detour.js';
import type { AppState } from '../state/app-state.js';

/**
 * True if a bug crashes a server in the moment's event, so that the page should stop and explain it. Scenarios and
 * lessons have their own stops, and in a challenge the crash can be the goal.
 */
export function isUnscriptedPanic(state: AppState, { world }: Moment): boolean {
  if (!world.event.facts.some(({ kind }) => kind === 'panicked')) return false;
  const description = descriptionToSave(state.runDescription);
  if (description === null) return true;
  if (hasChallengeGoal(description)) return false;
  return (description.outline ?? description.lesson) === undefined || isOnDetour(state);
}
