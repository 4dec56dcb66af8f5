import { activePanelToolName, type AppState } from '../../store/state/app-state.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { currentLessonStep, partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { predictionAtPlayhead } from '../../store/state/prediction-at-playhead.js';
import { panelVisibilityOf } from '../../store/modes/story-layout.js';
import { storyNeedsUserInput } from '../panel/story-tab.js';

/** Which regions the page has. The style sheets of this folder arrange them. */
export type PageLayout =
  /** Shows all regions. */
  | 'full'
  /** Hides the panel. */
  | 'story'
  /** Shows a prediction or a list of causes, which needs no action buttons. */
  | 'explanation'
  /** Shows the cluster, the logs and the lesson step's card. */
  | 'lesson'
  /** Shows a lesson step before the logs are introduced. */
  | 'lesson-cluster'
  /** Shows a lesson's opening step, which has neither logs nor a question. */
  | 'lesson-opening'
  /** Shows only the step's card. It is used for a test, a step with its own figure of logs, or a free-text question. */
  | 'lesson-card';

export function pageLayoutOf(state: AppState, isRecorded: boolean): PageLayout {
  const { runDescription, tab } = state;
  if (panelVisibilityOf(state, isRecorded) === 'hidden') return 'story';
  const showsDescription =
    tab === 'story' && activePanelToolName(state) === null && runDescription !== null;
  if (showsDescription && runDescription.lesson !== undefined) return lessonLayoutOf(state);
  if (state.isPanelExpanded) return 'full';
  const showsPrediction = tab === 'story' && predictionAtPlayhead(state) !== null;
  return showsPrediction || showsCauses(state) ? 'explanation' : 'full';
}

/** Returns true if a phone in landscape moves the actions into the top bar. A lesson keeps them below its card. */
export const canMoveActionsToTopBar = (state: AppState, isRecorded: boolean): boolean =>
  !pageLayoutOf(state, isRecorded).startsWith('lesson');

function lessonLayoutOf(state: AppState): PageLayout {
  const step = currentLessonStep(state) ?? {};
  if (state.runDescription?.lesson?.test === true || step.points !== undefined)
    return 'lesson-card';
  // If the step has its own figure of logs, hide the run unless there is something to watch. The run's servers may
  // differ from the figure, or give away the answer.
  const hasNothingToWatch = hasOpenLessonQuestion(state) || (step.do ?? step.until) === undefined;
  if (step.figure !== undefined && hasNothingToWatch) return 'lesson-card';
  const hidden = partsHiddenByLesson(state);
  if (hidden.includes('elections') && (step.ask ?? step.figure) === undefined)
    return 'lesson-opening';
  return hidden.includes('log') ? 'lesson-cluster' : 'lesson';
}

/** Returns which diagram to keep if a lesson step has no room for both the cluster and the logs. */
export function preferredDiagramForStep(state: AppState): 'cluster' | 'logs' {
  const step = currentLessonStep(state);
  const about = (hasOpenLessonQuestion(state) ? undefined : step?.seenAbout) ?? step?.about ?? {};
  const isAboutServers = step?.bet === true || ('servers' in about && !('index' in about));
  return isAboutServers ? 'cluster' : 'logs';
}

/**
 * Returns how the panel is displayed when it has no column of its own. It appears inline, without a tap, if it asks the
 * user for input or lists an event's causes.
 */
export function panelDisplayOf(state: AppState): 'expanded' | 'inline' | 'closed' {
  if (state.isPanelExpanded) return 'expanded';
  return showsCauses(state) || storyNeedsUserInput(state) ? 'inline' : 'closed';
}

/**
 * Returns whether the panel gets its own column in presenter mode, which it does once the lecturer opens it. The card
 * of a lesson or tool stays below the logs instead, so that the cluster remains visible.
 */
export function panelNeedsColumn(state: AppState, isRecorded: boolean): boolean {
  const controls = panelVisibilityOf(state, isRecorded);
  if (!state.presenting || state.embedding === 'parts' || controls === 'hidden') return false;
  if (controls === 'shown' || state.tab !== 'story') return true;
  return state.isPanelExpanded && !storyNeedsUserInput(state);
}

export const showsCauses = ({ tab, causalChain }: AppState): boolean =>
  tab === 'inspect' && causalChain !== null;

/** Returns true if the logs take the cluster's place, which they do while a class looks at Values. */
export const showsLogsBesideValues = (state: AppState): boolean =>
  state.presenting &&
  state.embedding === 'none' &&
  state.logView === 'values' &&
  state.view === 'cluster';
