import { hasChallengeGoal } from '../../teaching/scenarios/scenario-names.js';
import type { Playhead } from './playhead.js';
import type { DetourStart, AppState } from './app-state.js';

/** Saves the base tab, not the details that were only opened to issue the command. */
export const detourStartAt = ({ branch, baseTab }: AppState, playhead: Playhead): DetourStart => ({
  branch: branch.id,
  playhead,
  tab: baseTab,
});

/** A detour is a branch on which the user tries something, with a way back to where it began. */
export const isOnDetour = ({
  detourStart,
  branch,
}: Pick<AppState, 'detourStart' | 'branch'>): boolean =>
  detourStart !== null && detourStart.branch !== branch.id;

/** True for scenarios, lessons and presenter mode, where every command starts a detour. */
export function isScriptedRun({ presenting, subject, liveSource }: AppState): boolean {
  return liveSource === null && (presenting || (subject !== null && !hasChallengeGoal(subject)));
}

/** `events` is the number of events at the target of the step. */
export function stepBackEndsDetour(state: AppState, events: number): boolean {
  const { detourStart } = state;
  return (
    isScriptedRun(state) &&
    isOnDetour(state) &&
    events <= (detourStart?.playhead.moment.world.events ?? 0)
  );
}
