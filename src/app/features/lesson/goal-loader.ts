import { GOAL_BY_LESSON, type LessonGoalName } from '../../../teaching/scenarios/scenario-names.js';
import { isInLecture } from '../../store/modes/lecture-item.js';
import type { AppState } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { lazyModule } from '../../ui/lazy-component.js';
import { lessonIdOf } from './progress-storage.js';

/** The goals need the library of challenges, which a lesson should not wait for. */
const goals = lazyModule(() => import('./goal-entry.js'));

export const GoalCard = goals.component((module) => module.GoalCard);

/** Returns the goal of the open lesson. A teacher's lesson has none, and a planned class skips it. */
export function goalOfferedBy(state: AppState): LessonGoalName | undefined {
  if (state.runDescription === null || isInLecture(state)) return undefined;
  const lesson = lessonIdOf(state.runDescription);
  return Object.entries(GOAL_BY_LESSON).find(([name]) => name === lesson)?.[1];
}

/** Opens a goal, unless the learner has moved on by the time its code arrives. */
export async function openGoalWhenLoaded(
  raftarium: Raftarium,
  name: LessonGoalName,
): Promise<void> {
  const { tool } = raftarium.store.getState();
  const { openGoal } = await goals.load();
  if (raftarium.store.getState().tool === tool) openGoal(raftarium, name);
}
