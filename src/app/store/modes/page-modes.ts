import { byHandToolOf, type AppState, type StackedMode } from '../state/app-state.js';
import { isOnDetour } from './detour.js';
import { findMode } from './mode-stack.js';
import { isSameScenarioOrLesson } from './same-content.js';
import { isClassItem, showsLogsOfClass } from './class-item.js';

const isOnStack = ({ modeStack }: AppState, name: StackedMode['mode']): boolean =>
  findMode(modeStack, name) !== undefined;

/**
 * For each mode, a function that tests whether it is active. The modes are listed in the order in which Exit leaves
 * them. A mode that must restore an earlier state is on the mode stack. The other modes only change the view, and are
 * active while their field in `AppState` is set.
 */
const IS_ACTIVE = {
  sheet: (state) => state.sheet !== null && !showsLogsOfClass(state),
  comparison: ({ comparison }) => comparison !== null,
  viewpoint: ({ viewpoint }) => viewpoint !== null,
  tool: ({ tool }) => tool !== null && tool.name !== 'lesson' && !isPredicting(tool),
  detour: isOnDetour,
  predict: ({ tool }) => isPredicting(tool),
  counterexample: (state) => isOnStack(state, 'counterexample') && !isOnStack(state, 'live'),
  demonstration: (state) => isOnStack(state, 'demonstration') && !isOnStack(state, 'live'),
  presenting: ({ presenting }) => presenting,
  live: (state) => isOnStack(state, 'live'),
  content: (state) => isOnStack(state, 'content'),
} satisfies Record<string, (state: AppState) => boolean>;

/** A state of the page that has a name in the top bar, and that Exit leaves. */
export type PageMode = keyof typeof IS_ACTIVE;

const MODES = Object.keys(IS_ACTIVE) as readonly PageMode[];

/** The innermost mode, or null in free play. */
export const currentPageMode = (state: AppState): PageMode | null =>
  MODES.find(
    (mode) =>
      IS_ACTIVE[mode](state) && !(mode === 'presenting' && wasRunOpenedWhilePresenting(state)),
  ) ?? null;

/**
 * Returns whether the current run was opened after presenter mode began. Exit then closes the run first, and stays in
 * presenter mode. The items of a class do not count, because Exit ends the class as a whole.
 */
function wasRunOpenedWhilePresenting(state: AppState): boolean {
  const { beforePresenting: before, runDescription, liveSource, activeClass } = state;
  if (IS_ACTIVE.live(state)) return liveSource !== before?.liveSource;
  if (!IS_ACTIVE.content(state)) return false;
  if (activeClass !== null) return !isClassItem(state);
  return before === null || !isSameScenarioOrLesson(runDescription, before.runDescription);
}

/** Returns the number of active modes, which is 0 in free play. */
export function countActivePageModes(state: AppState): number {
  const isByHandSuspended =
    state.tool?.name !== 'by-hand' && byHandToolOf(state.tool) !== undefined;
  return MODES.filter((mode) => IS_ACTIVE[mode](state)).length + Number(isByHandSuspended);
}

/**
 * Returns whether a sheet hides the run. If the lecturer's popup is open, sheets appear in the popup and hide nothing.
 * The exception is "Ask about any logs", which the class is meant to see.
 */
export const isRunCoveredBySheet = ({ sheet, presenterWindow }: AppState): boolean =>
  sheet === 'logs' || (sheet !== null && presenterWindow === null);

/**
 * Returns whether an open sheet pauses the run. The lesson editor does not, because it shows the run and its controls.
 */
export const isRunPausedBySheet = (state: AppState): boolean =>
  isRunCoveredBySheet(state) && state.sheet !== 'make';

/** Returns whether Predict is active outside a lesson. It then stays active through a detour or a new cluster. */
export function isPredicting(tool: AppState['tool']): boolean {
  return tool?.name === 'predict' && tool.suspendedLesson === undefined;
}
