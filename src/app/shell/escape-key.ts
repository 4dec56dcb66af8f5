import { STARTED_FROM_EDITOR } from '../store/state/drafts.js';
import type { AppState } from '../store/state/app-state.js';
import { currentPageMode, type PageMode } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { panelVisibilityOf } from '../store/modes/story-layout.js';
import { canExitPageMode, exitPageMode } from './exit-page-mode.js';
import { isOnClassDetour } from '../store/modes/class-item.js';

/**
 * The modes that Escape exits in presenter mode. Some clickers send Escape, so it ends a class only if that leads back
 * to the editor, which keeps the lecturer's place.
 */
const BRIEF_MODES: ReadonlySet<PageMode | null> = new Set([
  'sheet',
  'tool',
  'viewpoint',
  'detour',
  'demonstration',
]);

/**
 * Handles Escape. It first clears the selection, or closes a panel that the user has opened. If there is nothing to
 * clear or close, it acts like Exit.
 */
export function handleEscapeKey(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const isRunInView = state.sheet === null && state.comparison === null;
  const mayExit =
    !state.presenting || BRIEF_MODES.has(currentPageMode(state)) || isOnClassDetour(state);
  // In presenter mode, keep the panel open if something is selected. Escape then only closes the selection's menu.
  const keepsPanel = state.presenting && state.selection !== null;
  if (
    isRunInView &&
    !keepsPanel &&
    panelVisibilityOf(state, raftarium.run().isRecorded) === 'shown'
  ) {
    raftarium.hideControls();
    raftarium.closeCauses();
  } else if (isRunInView && hasSomethingToDismiss(state)) {
    raftarium.select(null);
    raftarium.closeCauses();
    raftarium.selectTab(state.baseTab);
    raftarium.setPanelExpanded(false);
  } else if (mayExit && canExitPageMode(state)) {
    exitPageMode(raftarium);
  } else if (raftarium.drafts.read(STARTED_FROM_EDITOR) === true) {
    raftarium.setPresenting(false);
  }
}

function hasSomethingToDismiss(state: AppState): boolean {
  const { selection, causalChain, isPanelExpanded, tool } = state;
  // Ignore a message that Predict selected for its question, because the user did not select it.
  const isAskedAbout = tool?.name === 'predict' && selection?.kind === 'message';
  const hasSelection = selection !== null && !isAskedAbout;
  return hasSelection || causalChain !== null || isPanelExpanded;
}
