import { isAside } from '../store/detour.js';
import { lessonProgressOf, predictionOf, type State } from '../store/state.js';

/** Whether a learner has yet to choose an answer, which the space bar must not give away. A lecturer can use it to go on. */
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
