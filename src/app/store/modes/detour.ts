import { hasChallengeGoal } from '../../../teaching/scenarios/scenario-names.js';
import { findMode, isFreePlay, withMode, withoutModes } from './mode-stack.js';
import type { Playhead } from '../playback/playhead.js';
import type { DetourStart, AppState } from '../app-state.js';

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

/** The change of the state that starts a detour. Null forgets the way back. Free play has no original to return to. */
export const withDetourStart = (
  { modeStack }: ModeStackField,
  returnTo: DetourStart | null,
): ModeStackField => ({
  modeStack:
    returnTo === null || isFreePlay({ modeStack })
      ? withoutModes(modeStack, 'detour')
      : withMode(modeStack, { mode: 'detour', returnTo }),
});

/** A detour is a branch on which the user tries something, with a way back to where it began. */
export function isOnDetour(state: Pick<AppState, 'modeStack' | 'branch'>): boolean {
  const start = detourStartOf(state);
  return start !== null && start.branch !== state.branch.id;
}

/** True where every command starts a detour: in scenarios, lessons, and any presented run except free play. */
export function isScriptedRun(state: AppState): boolean {
  const { presenting, subject, liveSource } = state;
  const hasScript = subject !== null && !hasChallengeGoal(subject);
  return liveSource === null && !isFreePlay(state) && (presenting || hasScript);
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
