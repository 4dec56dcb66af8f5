import { hasChallengeGoal } from '../../teaching/scenarios/scenario-names.js';
import { findMode, withMode, withoutModes } from './mode-stack.js';
import type { Playhead } from './playhead.js';
import type { DetourStart, AppState } from './app-state.js';

/** Saves the base tab, not the details that were only opened to issue the command. */
export const detourStartAt = ({ branch, baseTab }: AppState, playhead: Playhead): DetourStart => ({
  branch: branch.id,
  playhead,
  tab: baseTab,
});

type ModeStackField = Pick<AppState, 'modeStack'>;

/** Null if there is no detour to return from. */
export const detourStartOf = ({ modeStack }: ModeStackField): DetourStart | null =>
  findMode(modeStack, 'detour')?.returnTo ?? null;

/** The change of the state that starts a detour. Null forgets the way back. */
export const withDetourStart = (
  { modeStack }: ModeStackField,
  returnTo: DetourStart | null,
): ModeStackField => ({
  modeStack:
    returnTo === null
      ? withoutModes(modeStack, 'detour')
      : withMode(modeStack, { mode: 'detour', returnTo }),
});

/** A detour is a branch on which the user tries something, with a way back to where it began. */
export function isOnDetour(state: Pick<AppState, 'modeStack' | 'branch'>): boolean {
  const start = detourStartOf(state);
  return start !== null && start.branch !== state.branch.id;
}

/** True for scenarios, lessons and presenter mode, where every command starts a detour. */
export function isScriptedRun({ presenting, subject, liveSource }: AppState): boolean {
  const hasScript = subject !== null && !hasChallengeGoal(subject);
  return liveSource === null && (presenting || hasScript);
}

/** `events` is the number of events at the target of the step. */
export function stepBackEndsDetour(state: AppState, events: number): boolean {
  const detourStart = detourStartOf(state);
  return (
    isScriptedRun(state) &&
    isOnDetour(state) &&
    events <= (detourStart?.playhead.moment.world.events ?? 0)
  );
}
