import type { Moment } from '../../../core/history/moment.js';
import type { DemonstrationEnd } from '../../../teaching/bug-lab/demonstration-end.js';
import { findMode } from '../modes/mode-stack.js';
import type { AppState } from '../state/app-state.js';

/** Returns the end of a bug's demonstration, if a moment has reached it and the user has not changed the run before it. */
export function reachedDemonstrationEnd(
  { modeStack, branch }: AppState,
  { world }: Moment,
): DemonstrationEnd | null {
  const end = findMode(modeStack, 'counterexample')?.end ?? null;
  const isReached = end !== null && end.event <= world.events;
  return isReached && branch.actions.every(({ after }) => after >= end.event) ? end : null;
}

export const isAtDemonstrationEnd = (state: AppState, moment: Moment): boolean =>
  reachedDemonstrationEnd(state, moment)?.event === moment.world.events;
