import { isOnDetour } from '../store/detour.js';
import { lessonProgressOf, predictionStateOf, type AppState } from '../store/app-state.js';

/**
 * True while a question is unanswered, so that the space bar does not reveal the answer. Always false for a lecturer.
 */
export function isAwaitingQuizAnswer(state: AppState): boolean {
  const { tool, subject, moment, presenting } = state;
  if (presenting) return false;
  const progress = lessonProgressOf(tool);
  const predicting = predictionStateOf(tool);
  if (predicting)
    return predicting.pending?.answer === null && predicting.pending.moment === moment;
  if (progress === undefined) return false;
  const step = subject?.lesson?.parts.flatMap(({ steps }) => steps)[progress.step];
  return (
    step?.answers !== undefined && progress.said[progress.step] === undefined && !isOnDetour(state)
  );
}
