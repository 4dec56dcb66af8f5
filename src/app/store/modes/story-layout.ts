import { hasChallengeGoal } from '../../../teaching/scenarios/scenario-names.js';
import type { AppState } from '../app-state.js';

/** Whether the panel is always there, or else whether a story shows it at present. */
export type ControlsDisplay = 'fixed' | 'shown' | 'hidden';

/** Scenarios, presenter mode and embeds are stories, unless the panel holds a task or a report. */
export function controlsDisplayOf(state: AppState, isRecorded: boolean): ControlsDisplay {
  const { subject, tool, presenting, embedding, areControlsRequested, tab } = state;
  const isStory = presenting || embedding === 'frame' || subject?.outline !== undefined;
  const hasTask = subject !== null && (subject.lesson !== undefined || hasChallengeGoal(subject));
  // A partition is drawn on the stage, and confirmed beside the headline.
  const needsPanel = hasTask || isRecorded || (tool !== null && tool.name !== 'partition');
  if (!isStory || embedding === 'parts' || needsPanel) return 'fixed';
  return areControlsRequested || tab !== 'story' ? 'shown' : 'hidden';
}
