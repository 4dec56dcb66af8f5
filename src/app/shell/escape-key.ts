import type { AppState } from '../store/app-state.js';
import { currentPageMode, type PageMode } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { controlsDisplayOf } from '../store/modes/story-layout.js';
import { canExitPageMode, exitPageMode } from './exit-page-mode.js';

/** The modes that Escape exits in presenter mode. Some clickers send Escape, and it must never end the lecture. */
const BRIEF_MODES: ReadonlySet<PageMode | null> = new Set([
  'sheet',
  'tool',
  'viewpoint',
  'detour',
  'demonstration',
]);

/**
 * Handles Escape. It first clears a selection, or hides a story's controls or the phone's panel. Otherwise, it acts
 * like Exit.
 */
export function handleEscapeKey(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const isRunInView = state.sheet === null && state.comparison === null;
  const mayExit = !state.presenting || BRIEF_MODES.has(currentPageMode(state));
  // A lecturer who closes a menu still wants the panel.
  const keepsPanel = state.presenting && state.selection !== null;
  if (
    isRunInView &&
    !keepsPanel &&
    controlsDisplayOf(state, raftarium.run().isRecorded) === 'shown'
  ) {
    raftarium.hideControls();
  } else if (isRunInView && hasSomethingToDismiss(state)) {
    raftarium.select(null);
    raftarium.highlightCauses(null);
    raftarium.selectTab(state.baseTab);
    raftarium.setPanelExpanded(false);
  } else if (mayExit && canExitPageMode(state)) {
    exitPageMode(raftarium);
  }
}

function hasSomethingToDismiss(state: AppState): boolean {
  const { selection, causalChain, isPanelExpanded, tool } = state;
  // The message that a question is about was not selected by the user.
  const isAskedAbout = tool?.name === 'predict' && selection?.kind === 'message';
  const hasSelection = selection !== null && !isAskedAbout;
  return hasSelection || causalChain !== null || isPanelExpanded;
}
