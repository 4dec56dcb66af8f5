import { isOnDetour, isScriptedRun } from '../store/detour.js';
import type { Raftarium } from '../store/store.js';

/**
 * Escape: closes the dialog or sheet, or else returns from a detour, or else clears the selection and whatever else is
 * open. It never ends presenter mode, so one press too many does no harm in front of a class.
 */
export function handleEscapeKey(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const { selection, tool, causalChain, viewpoint, sheet } = state;
  if (sheet !== null) {
    raftarium.toggleSheet(null);
    return;
  }
  // Predictions and lessons are modes that Escape does not end, except for a prediction that suspends a lesson.
  const dismissibleTool =
    (tool?.name === 'predict' && !tool.suspendedLesson) || tool?.name === 'lesson' ? null : tool;
  const hasNothingToDismiss = [selection, dismissibleTool, causalChain, viewpoint].every(
    (item) => item === null,
  );
  // Clearing the cut tool must not undo the cut.
  if (
    isOnDetour(state) &&
    (hasNothingToDismiss || (isScriptedRun(state) && dismissibleTool?.name !== 'cut'))
  ) {
    raftarium.endDetour();
    return;
  }
  raftarium.select(null);
  if (dismissibleTool !== null) raftarium.setTool(null);
  raftarium.highlightCauses(null);
  raftarium.setViewpoint(null);
  // In a scripted run, the lesson or the log comes back once the details are dismissed.
  const { tab, baseTab } = raftarium.store.getState();
  if (isScriptedRun(state) && tab !== baseTab) raftarium.selectTab(baseTab);
}
