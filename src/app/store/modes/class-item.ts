/* Tells a lecture's current item from a detour, which is anything else that the lecturer opens. */
import type { AppState, SuspendedRun } from '../state/app-state.js';
import { findMode, runToReturnTo } from './mode-stack.js';

type ModeStackField = Pick<AppState, 'modeStack'>;

export const isLectureItem = ({ modeStack }: ModeStackField): boolean =>
  findMode(modeStack, 'content')?.isLectureItem === true &&
  findMode(modeStack, 'live') === undefined;

/** Returns the lecture's item as it was left, or null if no other run has suspended it. */
export function suspendedLectureItem(state: ModeStackField): SuspendedRun | null {
  const below = runToReturnTo(state);
  return below === null || isLectureItem(below.state) ? below : suspendedLectureItem(below.state);
}

/** Returns the lecture that is being presented, or null. */
export const presentedLecture = ({ presenting, lecture }: AppState): AppState['lecture'] =>
  presenting ? lecture : null;

export const isInLecture = (state: AppState): boolean => presentedLecture(state) !== null;

export const isOnLectureDetour = (state: AppState): boolean =>
  isInLecture(state) && suspendedLectureItem(state) !== null;

/** Returns whether the open sheet is the lecture's item. Editing the logs makes it a detour. */
export const showsPlannedLogs = (state: AppState): boolean =>
  isInLecture(state) &&
  isLectureItem(state) &&
  state.sheet === 'logs' &&
  state.logSheet?.question === state.lecture?.logSheet?.question;
