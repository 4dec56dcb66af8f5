/*
 * A finished attempt takes no more answers. A lesson shows the saved ones instead, and a test leads to its result. A
 * corrected lesson likewise shows the answers that it has kept.
 */
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { AppState } from '../../../store/state/app-state.js';
import { questionsOf } from '../progress/lesson-id.js';
import {
  isAttemptOver,
  savedAnswerIndex,
  stepsWithCarriedAnswers,
  takesAnswer,
} from '../progress/progress-storage.js';
import { countLessonSteps } from '../progress/step-lookup.js';

/**
 * True if the page asks every question again. A lesson that is presented or edited does so, because each answer gets its
 * feedback at once. A test has no feedback other than its result.
 */
function asksAgain(state: AppState, { lesson }: RunDescription): boolean {
  const isRehearsal = state.presenting || state.sheet === 'make';
  return state.isScratch || (isRehearsal && lesson?.test !== true);
}

/** True if the page shows the answers of a finished attempt. */
export const isReviewing = (state: AppState, runDescription: RunDescription): boolean =>
  !asksAgain(state, runDescription) && isAttemptOver(runDescription);

/** Returns a step's saved answer if it can no longer change, or undefined if the step may ask its question. */
export function finalAnswerAt(
  state: AppState,
  runDescription: RunDescription,
  step: number,
): number | null | undefined {
  if (asksAgain(state, runDescription)) return undefined;
  const saved = savedAnswerIndex(runDescription, step);
  const question = questionsOf(runDescription).find((one) => one.step === step);
  const isOver = isAttemptOver(runDescription);
  if (question === undefined) return isOver ? saved : undefined;
  const isSettled = isOver || stepsWithCarriedAnswers(runDescription).includes(step);
  return isSettled && !takesAnswer(runDescription, question.id) ? (saved ?? null) : undefined;
}

/** Returns the step that opens in place of `step`. A finished test passes over its answered questions. */
export function stepToOpen(state: AppState, runDescription: RunDescription, step: number): number {
  const { lesson } = runDescription;
  const isPassed =
    lesson?.test === true &&
    step < countLessonSteps(lesson) - 1 &&
    finalAnswerAt(state, runDescription, step) !== undefined;
  return isPassed ? stepToOpen(state, runDescription, step + 1) : step;
}
