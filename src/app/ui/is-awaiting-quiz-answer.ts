import { isOnDetour } from '../store/detour.js';
import { lessonProgressOf, predictionStateOf, type AppState } from '../store/app-state.js';

/**
 * True while a question is unanswered, so that the space bar does not reveal the answer. Always false for a lecturer.
 */
export function isAwaitingQuizAnswer(state: AppState): boolean {
  const { tool, subject, moment, presenting } = state;
  if (presenting) return false;
  const taking = lessonProgressOf(tool);
  const predicting = predictionStateOf(tool);
  if (predicting)
    return predicting.pending?.answer === null && predicting.pending.moment === moment;
  if (taking === undefined) return false;
  const step = subject?.lesson?.parts.flatMap(({ steps }) => steps)[taking.step];
  return (
    step?.answers !== undefined && taking.said[taking.step] === undefined && !isOnDetour(state)
  );
}
