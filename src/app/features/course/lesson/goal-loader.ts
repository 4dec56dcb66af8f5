import { useEffect } from 'react';
import type { LessonGoalName } from '../../../../teaching/scenarios/scenario-names.js';
import { lessonToolOf } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { lazyModule } from '../../../ui/lazy-component.js';
import type { SavedGoalAttempt } from './goal-storage.js';

/** The goals need the library of challenges, which a lesson should not wait for. */
const goals = lazyModule(() => import('./goal-entry.js'));

export const GoalCard = goals.component((module) => module.GoalCard);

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

/** Opens the goal once a key or a clicker has advanced past the lesson's last step. */
export function useRequestedGoal(): void {
  const { raftarium } = useApp();
  const tool = useAppState((state) => lessonToolOf(state.tool));
  useEffect(() => {
    if (tool?.requestedGoal !== undefined) void openGoalWhenLoaded(raftarium, tool.requestedGoal);
  }, [raftarium, tool]);
}
