/* A finished attempt takes no more answers. A lesson shows the saved ones instead, and a test leads to its result. */
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { findMode } from '../../../store/modes/mode-stack.js';
import type { AppState } from '../../../store/state/app-state.js';
import { isAttemptOver, savedAnswerIndex } from '../progress/progress-storage.js';
import { countLessonSteps } from '../progress/step-lookup.js';

/**
 * True if the page reviews a finished attempt. A lesson that is presented, or tried out by its author, asks its questions
 * again, because each gets its feedback at once. A test has no feedback other than its result.
 */
export function isReviewing(state: AppState, runDescription: RunDescription): boolean {
  const isRehearsal =
    state.presenting ||
    state.sheet === 'make' ||
    findMode(state.modeStack, 'demonstration') !== undefined;
  const asksAgain = state.isScratch || (isRehearsal && runDescription.lesson?.test !== true);
  return !asksAgain && isAttemptOver(runDescription);
}

/** Returns a step's saved answer if it can no longer change, or undefined if the step may ask its question. */
export const finalAnswerAt = (
  state: AppState,
  runDescription: RunDescription,
  step: number,
): number | null | undefined =>
  isReviewing(state, runDescription) ? savedAnswerIndex(runDescription, step) : undefined;

/** Returns the step that opens in place of `step`. A finished test passes over its answered questions. */
export function stepToOpen(state: AppState, runDescription: RunDescription, step: number): number {
  const { lesson } = runDescription;
  const isPassed =
    lesson?.test === true &&
    step < countLessonSteps(lesson) - 1 &&
    finalAnswerAt(state, runDescription, step) !== undefined;
  return isPassed ? stepToOpen(state, runDescription, step + 1) : step;
}
