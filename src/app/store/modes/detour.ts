import type { Branch } from '../../../core/history/run-source.js';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import { findMode, isFreePlay, withMode, withoutModes } from './mode-stack.js';
import type { Playhead } from '../state/playhead.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type DetourStart,
  type AppState,
} from '../state/app-state.js';
import { isOnClassDetour } from './class-item.js';

/**
 * Records where a detour starts. It saves `baseTab`, since the visible tab may have been opened only to issue the
 * command.
 */
export const captureDetourStart = (
  { branch, baseTab }: AppState,
  playhead: Playhead,
): DetourStart => ({
  branch: branch.id,
  playhead,
  tab: baseTab,
});

type ModeStackField = Pick<AppState, 'modeStack'>;

/** Returns where the current detour started, or null if there is none. */
export const detourStartOf = ({ modeStack }: ModeStackField): DetourStart | null =>
  findMode(modeStack, 'detour')?.returnTo ?? null;

/**
 * Returns the state update that starts a detour, or clears it if `returnTo` is null. Free play has no detours, because
 * it has no script to return to.
 */
export const withDetourStart = (
  { modeStack }: ModeStackField,
  returnTo: DetourStart | null,
): ModeStackField => ({
  modeStack:
    returnTo === null || isFreePlay({ modeStack })
      ? withoutModes(modeStack, 'detour')
      : withMode(modeStack, { mode: 'detour', returnTo }),
});

/**
 * Returns the way back from `target`, a branch that the user opens from `playhead`. It is null if `target` is the branch
 * that the user had left, or follows the script.
 */
export function detourStartFor(
  target: Branch,
  state: AppState,
  playhead: Playhead,
): DetourStart | null {
  const start = (isOnDetour(state) && detourStartOf(state)) || captureDetourStart(state, playhead);
  const script = state.runDescription?.outline?.script;
  const isScript =
    target.actions.length === script?.length &&
    target.actions.every((action, i) => action === script[i]);
  const isHome = target.id === (lessonProgressOf(state.tool)?.path ?? start.branch);
  return isHome || isScript ? null : start;
}

/** Returns whether the user is on a detour: a branch for experimenting, from which Exit returns to where it began. */
export function isOnDetour(state: Pick<AppState, 'modeStack' | 'branch'>): boolean {
  const start = detourStartOf(state);
  return start !== null && start.branch !== state.branch.id;
}

/** True where every command starts a detour: in scenarios, lessons, and any presented run that is not improvised. */
export function isScriptedRun(state: AppState): boolean {
  const { presenting, runDescription, liveSource } = state;
  const hasScript = runDescription !== null && !hasChallengeGoal(runDescription);
  if (lessonGoalOf(state.tool) !== undefined) return false;
  const isImprovised = isFreePlay(state) || (runDescription === null && isOnClassDetour(state));
  return liveSource === null && !isImprovised && (presenting || hasScript);
}

/** Returns whether stepping back to event number `events` leaves the detour of a scripted run. */
export function stepBackEndsDetour(state: AppState, events: number): boolean {
  const detourStart = detourStartOf(state);
  return (
    isScriptedRun(state) &&
    isOnDetour(state) &&
    // A reopened detour can have left the script before the moment to which it returns.
    events <= Math.min(detourStart?.playhead.moment.world.events ?? 0, state.branch.fork)
  );
}
