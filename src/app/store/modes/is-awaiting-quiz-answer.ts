import { currentLessonStep } from './lesson-view.js';
import { lessonProgressOf, predictionStateOf, type AppState } from '../state/app-state.js';

/**
 * True while a question is unanswered, so that the space bar does not reveal the answer. Always false for a lecturer.
 */
export function isAwaitingQuizAnswer(state: AppState): boolean {
  return !state.presenting && hasOpenQuestion(state);
}

/** True while Predict or a lesson asks a question that has no answer yet. */
export function hasOpenQuestion(state: AppState): boolean {
  const { tool, moment } = state;
  const predicting = predictionStateOf(tool);
  if (predicting)
    return predicting.pending?.answer === null && predicting.pending.moment === moment;
  return hasOpenLessonQuestion(state);
}

/** True while a lesson's step asks a question that has no answer yet. */
export function hasOpenLessonQuestion(state: AppState): boolean {
  const progress = lessonProgressOf(state.tool);
  if (progress === undefined) return false;
  return (
    currentLessonStep(state)?.answers !== undefined && progress.said[progress.step] === undefined
  );
}
