import {
  lessonToolOf,
  type AppState,
  type CoveredRun,
  type RunPosition,
  type Tool,
} from '../app-state.js';
import { findMode, isFreePlay } from './mode-stack.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { pickRunState } from '../run-state.js';

/** The position in the simulated run, even while real nodes are shown. */
export function simulatedPosition({
  run,
  branch,
  playhead,
  store,
}: PlayheadController): RunPosition {
  const { speed, runDescription, modeStack } = store.getState();
  const covered = findMode(modeStack, 'live')?.returnTo.position;
  return covered ?? { run, branch: branch.id, playhead, speed, runDescription };
}

/**
 * Returns the tool to restore with a suspended run. The membership tool is dropped, because it stops tracking a run
 * when the run is suspended.
 */
const toolToResume = (tool: Tool | null): Tool | null =>
  tool?.name === 'members' ? (lessonToolOf(tool) ?? null) : tool;

/** Captures everything needed to return to the simulated run as it is now. */
export function runToCover(controller: PlayheadController): CoveredRun {
  const state = controller.store.getState();
  const { modeStack, tool, playing, speed, tab, baseTab, view, logView } = state;
  const runState = { ...pickRunState(state), tool: toolToResume(tool) };
  return (
    findMode(modeStack, 'live')?.returnTo ?? {
      position: simulatedPosition(controller),
      state: { ...runState, playing, speed, tab, baseTab, view, logView },
      branches: controller.run.saveBranches(),
    }
  );
}

/** Returns the run that was suspended to open this one, or null if this is the user's own run. */
export const runBelow = ({ modeStack }: Pick<AppState, 'modeStack'>): CoveredRun | null =>
  modeStack.filter((entry) => entry.mode !== 'detour').find(({ returnTo }) => returnTo !== null)
    ?.returnTo ?? null;

/** Returns the user's own run from the bottom of the stack of suspended runs, without any run description. */
export function ownRunOf(covered: CoveredRun): CoveredRun {
  const { position, state } = covered;
  if (isFreePlay(state)) return covered;
  const below = runBelow(state);
  if (below !== null) return ownRunOf(below);
  return {
    ...covered,
    position: { ...position, runDescription: null },
    state: { ...state, runDescription: null, modeStack: [], tool: null, describedMoment: null },
  };
}

/** Resumes a suspended run as it was left. */
export function uncoverRun(
  controller: PlayheadController,
  { position, state, branches }: CoveredRun,
): void {
  const { getState: get, setState: set } = controller.store;
  const { run, branch, playhead } = position;
  if (get().previousRun?.position.run === run) set({ previousRun: null });
  run.revertTo(branches);
  controller.run = run;
  controller.open(run, branch, playhead, state);
}
