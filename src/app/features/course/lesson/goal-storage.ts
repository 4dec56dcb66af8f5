import type { LessonGoalName } from '../../../../teaching/scenarios/scenario-names.js';
import { readStoredFields, writeStored } from '../../../store/util/browser-storage.js';

const STORAGE_KEY = 'raftarium.goal-attempt';

/** What is needed to replay an attempt. The moves come from storage, so they may be anything. */
export interface SavedGoalAttempt {
  readonly moves: readonly unknown[];
  readonly isSolution: boolean;
}

/** Saves an attempt for a reload of this tab. */
export function saveGoalAttempt(name: LessonGoalName, attempt: SavedGoalAttempt): void {
  writeStored('session', STORAGE_KEY, { name, ...attempt });
}

export function forgetGoalAttempt(): void {
  writeStored('session', STORAGE_KEY, undefined);
}

export function loadGoalAttempt(goal: LessonGoalName): SavedGoalAttempt | undefined {
  const { name, moves, isSolution } = readStoredFields('session', STORAGE_KEY);
  return name === goal && Array.isArray(moves)
    ? { moves, isSolution: isSolution === true }
    : undefined;
}
