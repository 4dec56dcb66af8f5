import type { NodeId } from '../../../../core/raft/node.js';
import { findServer } from '../../../../core/simulation/world.js';
import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import {
  areElectionsScripted,
  awaitedLessonAction,
  partsHiddenByLesson,
} from '../../../store/modes/lesson-view.js';
import { lessonGoalOf, predictionStateOf, type AppState } from '../../../store/state/app-state.js';

/** Returns whether the page offers to set a server's election timer. It does not check that the run is paused. */
export function canSetTimer(state: AppState, node: NodeId): boolean {
  const server = findServer(state.moment.world, node);
  return (
    server?.status === 'up' &&
    server.node.electionTimer !== null &&
    isSimulated(state) &&
    showsWholeRun(state) &&
    !isChoosing(state) &&
    !hasRestrictedActions(state)
  );
}

/** A recording's branch is simulated only after it has left the recording. */
function isSimulated({ liveSource, moment, branch }: AppState): boolean {
  if (liveSource !== null) return false;
  return !moment.isObserved || (branch.actions[0]?.after ?? Infinity) < moment.world.events;
}

function showsWholeRun({ isScratch, sheet, comparison, viewpoint }: AppState): boolean {
  return isScratch !== true && sheet === null && comparison === null && viewpoint === null;
}

function isChoosing({ tool }: AppState): boolean {
  const awaitsPrediction = predictionStateOf(tool)?.pending?.answer === null;
  return tool?.name === 'partition' || tool?.name === 'members' || awaitsPrediction;
}

function hasRestrictedActions(state: AppState): boolean {
  const { runDescription, tool } = state;
  return (
    (runDescription !== null && hasChallengeGoal(runDescription)) ||
    lessonGoalOf(tool) !== undefined ||
    partsHiddenByLesson(state).includes('acts') ||
    awaitedLessonAction(state) !== null ||
    areElectionsScripted(state)
  );
}
