import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import {
  GOAL_BY_LESSON,
  type LessonGoalName,
} from '../../../../teaching/scenarios/scenario-names.js';
import { isInClass } from '../../../store/modes/class-item.js';
import type { AppState } from '../../../store/state/app-state.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';

/** Returns the goal of a lesson, by default the open one. A teacher's lesson has none, and a planned class skips it. */
export function goalOfferedBy(
  state: AppState,
  runDescription: RunDescription | null = state.runDescription,
): LessonGoalName | undefined {
  if (runDescription === null || isInClass(state)) return undefined;
  const lesson = builtInLessonOf(runDescription);
  return Object.entries(GOAL_BY_LESSON).find(([name]) => name === lesson)?.[1];
}
