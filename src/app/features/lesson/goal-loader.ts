import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import { GOAL_BY_LESSON, type LessonGoalName } from '../../../teaching/scenarios/scenario-names.js';
import { isInLecture } from '../../store/modes/lecture-item.js';
import type { AppState } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { lazyModule } from '../../ui/lazy-component.js';
import type { SavedGoalAttempt } from './goal-storage.js';
import { lessonIdOf } from './progress-storage.js';

/** The goals need the library of challenges, which a lesson should not wait for. */
const goals = lazyModule(() => import('./goal-entry.js'));

export const GoalCard = goals.component((module) => module.GoalCard);

/** Returns the goal of a lesson, by default the open one. A teacher's lesson has none, and a planned class skips it. */
export function goalOfferedBy(
  state: AppState,
  runDescription: RunDescription | null = state.runDescription,
): LessonGoalName | undefined {
  if (runDescription === null || isInLecture(state)) return undefined;
  const lesson = lessonIdOf(runDescription);
  return Object.entries(GOAL_BY_LESSON).find(([name]) => name === lesson)?.[1];
}

/** Opens a goal, unless the learner has moved on by the time its code arrives. */
export async function openGoalWhenLoaded(
  raftarium: Raftarium,
  name: LessonGoalName,
  attempt: SavedGoalAttempt = { moves: [], isSolution: false },
): Promise<void> {
  const { tool } = raftarium.store.getState();
  const { replayGoalAttempt } = await goals.load();
  if (raftarium.store.getState().tool === tool) replayGoalAttempt(raftarium, name, attempt);
}
