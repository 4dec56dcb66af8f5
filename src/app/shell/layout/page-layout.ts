import type { AppState } from '../../store/state/app-state.js';
import { predictionAtPlayhead } from '../../store/state/prediction-at-playhead.js';
import { panelVisibilityOf } from '../../store/modes/story-layout.js';
import { storyNeedsUserInput } from '../panel/story-tab.js';
import { mainViewOf } from '../../store/modes/authored-picture.js';

/** Which regions the page has. The style sheets of this folder arrange them. */
export type PageLayout =
  /** Shows all regions. */
  | 'full'
  /** Hides the panel. */
  | 'story'
  /** Shows a prediction or a list of causes, which needs no action buttons. */
  | 'explanation';

export function pageLayoutOf(state: AppState, isRecorded: boolean): PageLayout {
  const { tab } = state;
  if (panelVisibilityOf(state, isRecorded) === 'hidden') return 'story';
  if (state.isPanelExpanded) return 'full';
  const showsPrediction = tab === 'story' && predictionAtPlayhead(state) !== null;
  return showsPrediction || showsCauses(state) ? 'explanation' : 'full';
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
 * Returns whether the panel gets its own column. It does beside Replication, and in presenter mode once the lecturer opens it. The card
 * of a challenge or tool stays below the logs instead, so that the cluster remains visible.
 */
export function panelNeedsColumn(state: AppState, isRecorded: boolean): boolean {
  const controls = panelVisibilityOf(state, isRecorded);
  if (mainViewOf(state) === 'replication') return controls !== 'hidden';
  if (!state.presenting || state.embedding === 'parts' || controls === 'hidden') return false;
  if (controls === 'shown' || state.tab !== 'story') return true;
  return state.isPanelExpanded && !storyNeedsUserInput(state);
}

export const showsCauses = ({ tab, causalChain }: AppState): boolean =>
  tab === 'inspect' && causalChain !== null;
