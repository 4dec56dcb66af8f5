/* Tells a class's current item from a detour, which is anything else that the lecturer opens. */
import type { AppState, SuspendedRun } from '../state/app-state.js';
import { findMode, runToReturnTo } from './mode-stack.js';

type ModeStackField = Pick<AppState, 'modeStack'>;

export const isClassItem = ({ modeStack }: ModeStackField): boolean =>
  findMode(modeStack, 'content')?.isClassItem === true && findMode(modeStack, 'live') === undefined;

/** Returns the class's item as it was left, or null if no other run has suspended it. */
export function suspendedClassItem(state: ModeStackField): SuspendedRun | null {
  const below = runToReturnTo(state);
  return below === null || isClassItem(below.state) ? below : suspendedClassItem(below.state);
}

/** Returns the class that is being presented, or null. */
export const presentedClass = ({ presenting, activeClass }: AppState): AppState['activeClass'] =>
  presenting ? activeClass : null;

export const isInClass = (state: AppState): boolean => presentedClass(state) !== null;

export const isOnClassDetour = (state: AppState): boolean =>
  isInClass(state) && suspendedClassItem(state) !== null;

/** Returns whether the open sheet is the class's item. Editing the logs makes it a detour. */
export const showsLogsOfClass = (state: AppState): boolean =>
  isInClass(state) &&
  isClassItem(state) &&
  state.sheet === 'logs' &&
  state.logSheet?.question === state.activeClass?.logSheet?.question;
