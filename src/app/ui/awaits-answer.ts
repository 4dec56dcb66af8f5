import { isAside } from '../store/detour.js';
import { lessonProgressOf, predictionOf, type State } from '../store/state.js';

/**
 * True while a question is unanswered, so that the space bar does not reveal the answer. Always false for a lecturer.
 */
export function awaitsAnswer(state: State): boolean {
  const { tool, subject, moment, presenting } = state;
  if (presenting) return false;
  const taking = lessonProgressOf(tool);
  const predicting = predictionOf(tool);
  if (predicting) return predicting.turn?.said === null && predicting.turn.at === moment;
  if (taking === undefined) return false;
  const step = subject?.lesson?.parts.flatMap(({ steps }) => steps)[taking.step];
  return step?.answers !== undefined && taking.said[taking.step] === undefined && !isAside(state);
}
