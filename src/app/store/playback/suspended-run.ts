import {
  lessonToolOf,
  type SuspendedRun,
  type RunPosition,
  type Tool,
} from '../state/app-state.js';
import { findMode, isFreePlay, runToReturnTo } from '../modes/mode-stack.js';
import type { PlayheadController } from './playhead-controller.js';
import { pickRunState } from '../state/run-state.js';

/** The position in the simulated run, even while real nodes are shown. */
export function simulatedPosition({
  run,
  branch,
  playhead,
  store,
}: PlayheadController): RunPosition {
  const { speed, runDescription, modeStack } = store.getState();
  const suspended = findMode(modeStack, 'live')?.returnTo.position;
  return suspended ?? { run, branch: branch.id, playhead, speed, runDescription };
}

/**
 * Returns the tool to restore with a suspended run. The membership tool is dropped, because it stops tracking a run
 * when the run is suspended.
 */
const toolToResume = (tool: Tool | null): Tool | null =>
  tool?.name === 'members' ? (lessonToolOf(tool) ?? null) : tool;

/** Captures everything needed to return to the simulated run as it is now. */
export function captureRun(controller: PlayheadController): SuspendedRun {
  const state = controller.store.getState();
  const { modeStack, tool, playing, wantsToPlay, speed, tab, baseTab, chosenView, logView } = state;
  const runState = { ...pickRunState(state), tool: toolToResume(tool) };
  return (
    findMode(modeStack, 'live')?.returnTo ?? {
      position: simulatedPosition(controller),
      state: { ...runState, playing, wantsToPlay, speed, tab, baseTab, chosenView, logView },
      branches: controller.run.saveBranches(),
    }
  );
}

/** Returns the user's own run from the bottom of the stack of suspended runs, without any run description. */
export function freePlayRunOf(suspended: SuspendedRun): SuspendedRun {
  const { position, state } = suspended;
  if (isFreePlay(state)) return suspended;
  const below = runToReturnTo(state);
  if (below !== null) return freePlayRunOf(below);
  return {
    ...suspended,
    position: { ...position, runDescription: null },
    state: { ...state, runDescription: null, modeStack: [], tool: null, describedMoment: null },
  };
}

/** Resumes a suspended run as it was left. */
export function resumeRun(
  controller: PlayheadController,
  { position, state, branches }: SuspendedRun,
): void {
  const { getState: get, setState: set } = controller.store;
  const { run, branch, playhead } = position;
  if (get().previousRun?.position.run === run) set({ previousRun: null });
  run.revertTo(branches);
  controller.run = run;
  controller.open(run, branch, playhead, state);
}
