import type { AppState } from '../store/app-state.js';
import { currentPageMode, type PageMode } from '../store/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { canExitPageMode } from './can-exit-page-mode.js';

/** Some clickers send Escape. In front of a class, it leaves only these modes, so the lecture is never lost. */
const BRIEF_MODES: ReadonlySet<PageMode | null> = new Set([
  'sheet',
  'tool',
  'viewpoint',
  'detour',
  'witness',
]);

/** Escape does what Exit does, but first clears a selection or closes the phone's panel. */
export function handleEscapeKey(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  if (hasSomethingToDismiss(state)) {
    raftarium.select(null);
    raftarium.highlightCauses(null);
    raftarium.selectTab(state.baseTab);
    raftarium.setPanelExpanded(false);
  } else if (
    canExitPageMode(state) &&
    (!state.presenting || BRIEF_MODES.has(currentPageMode(state)))
  ) {
    raftarium.exit();
  }
}

function hasSomethingToDismiss(state: AppState): boolean {
  const { selection, causalChain, isPanelExpanded, tool } = state;
  if (state.sheet !== null || state.comparison !== null) return false;
  // The message that a question is about was not selected by the user.
  const hasSelection =
    selection !== null && !(tool?.name === 'predict' && selection.kind === 'message');
  return hasSelection || causalChain !== null || isPanelExpanded;
}
