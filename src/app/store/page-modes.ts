import type { AppState } from './app-state.js';
import { isOnDetour } from './detour.js';

/** The test for each mode, from the innermost to the outermost. */
const IS_ACTIVE = {
  sheet: ({ sheet }) => sheet !== null,
  comparison: ({ comparison }) => comparison !== null,
  tool: ({ tool }) => tool !== null && tool.name !== 'lesson' && !isPredicting(tool),
  viewpoint: ({ viewpoint }) => viewpoint !== null,
  detour: isOnDetour,
  predict: ({ tool }) => isPredicting(tool),
  counterexample: ({ counterexample, liveSource }) =>
    counterexample !== null && liveSource === null,
  witness: ({ witnessSheet, liveSource }) => witnessSheet !== null && liveSource === null,
  presenting: ({ presenting }) => presenting,
  live: ({ liveSource }) => liveSource !== null,
  subject: ({ subject }) => subject !== null,
} satisfies Record<string, (state: AppState) => boolean>;

/** A state of the page that has a name in the top bar, and that Exit leaves. */
export type PageMode = keyof typeof IS_ACTIVE;

const MODES = Object.keys(IS_ACTIVE) as readonly PageMode[];

/** The innermost mode, or null in free play. */
export const currentPageMode = (state: AppState): PageMode | null =>
  MODES.find((mode) => IS_ACTIVE[mode](state)) ?? null;

/** The number of modes between the page and free play. */
export const countActivePageModes = (state: AppState): number =>
  MODES.filter((mode) => IS_ACTIVE[mode](state)).length;

/** A sheet in the lecturer's window does not cover the run, except the question about logs, which is for the class. */
export const isRunCoveredBySheet = ({ sheet, presenterWindow }: AppState): boolean =>
  sheet === 'logs' || (sheet !== null && presenterWindow === null);

/** A sheet holds the run, except the lesson editor, which shows the run and its controls itself. */
export const isRunPausedBySheet = (state: AppState): boolean =>
  isRunCoveredBySheet(state) && state.sheet !== 'make';

/** Predicting outlasts a detour, unless it only interrupts a lesson. */
function isPredicting(tool: AppState['tool']): boolean {
  return tool?.name === 'predict' && tool.suspendedLesson === undefined;
}
