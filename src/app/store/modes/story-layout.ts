import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import type { AppState } from '../state/app-state.js';
import { showsReplication } from './authored-picture.js';

/**
 * The panel's visibility. It is 'fixed' if the panel is always there, and 'shown' or 'hidden' if the user can toggle
 * it.
 */
export type PanelVisibility = 'fixed' | 'shown' | 'hidden';

/**
 * Returns the panel's visibility. Lessons, scenarios, Replication, presenter mode and embeds hide the panel at first. It is always
 * visible if it holds a challenge, a tool's choices or a recording's report.
 */
export function panelVisibilityOf(state: AppState, isRecorded: boolean): PanelVisibility {
  const { runDescription, tool, presenting, embedding, areControlsRequested, tab } = state;
  const isStory = presenting || embedding === 'frame' || runDescription?.outline !== undefined;
  const hasTask = runDescription !== null && hasChallengeGoal(runDescription);
  // The partition tool needs no panel, because it is drawn on the stage and confirmed beside the headline. By hand
  // needs none if the lecturer's window has its list.
  const isToolElsewhere =
    tool?.name === 'lesson' ||
    tool?.name === 'partition' ||
    (tool?.name === 'by-hand' && state.presenterWindow !== null);
  const needsPanel = hasTask || isRecorded || (tool !== null && !isToolElsewhere);
  const startsHidden =
    runDescription?.lesson !== undefined ||
    showsReplication(state) ||
    (isStory && embedding !== 'parts');
  if (!startsHidden || needsPanel) return 'fixed';
  return areControlsRequested || tab !== 'story' ? 'shown' : 'hidden';
}
