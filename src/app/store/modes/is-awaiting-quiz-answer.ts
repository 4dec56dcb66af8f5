import { currentLessonStep } from './lesson-view.js';
import { lessonProgressOf, predictionStateOf, type AppState } from '../state/app-state.js';
import { predictionAtPlayhead } from '../state/prediction-at-playhead.js';

/**
 * True while a question is unanswered, so that the space bar does not reveal the answer. Always false for a lecturer.
 */
export function isAwaitingQuizAnswer(state: AppState): boolean {
  return !state.presenting && hasOpenQuestion(state);
}

/** True while Predict or a lesson asks a question that has no answer yet. */
export function hasOpenQuestion(state: AppState): boolean {
  if (predictionStateOf(state.tool)) return predictionAtPlayhead(state)?.answer === null;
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
