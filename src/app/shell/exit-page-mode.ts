import { loadNavigation } from '../navigation/lazy.js';
import type { AppState } from '../store/state/app-state.js';
import { currentPageMode, type PageMode } from '../store/modes/page-modes.js';
import { isSameScenarioOrLesson } from '../store/modes/same-content.js';
import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { isOnClassDetour } from '../store/modes/class-item.js';

/** In these modes, nothing is open over the run. */
const OUTER_MODES: ReadonlySet<PageMode | null> = new Set([null, 'content', 'presenting']);

/**
 * Returns whether the page offers Exit. In an iframe, the user cannot exit the embedded content or presenter mode,
 * because the host page's author chose them.
 */
export function canExitPageMode(state: AppState): boolean {
  const mode = currentPageMode(state);
  const content = state.embeddedContent;
  if (content === null) return mode === 'presenting' ? !isEmbedded() : mode !== null;
  if (mode === 'sheet' || mode === 'comparison') return state[mode] !== content[mode];
  return !OUTER_MODES.has(mode) || isOnClassDetour(state) || hasLeftEmbeddedContent(state);
}

/** Returns whether another run has taken the place of a frame's content, as after "Next lesson". */
function hasLeftEmbeddedContent(state: AppState): boolean {
  const { embeddedContent: content, runDescription, activeClass } = state;
  if (content === null || activeClass !== null || !OUTER_MODES.has(currentPageMode(state)))
    return false;
  return (
    (content.sheet ?? content.comparison) !== null ||
    !isSameScenarioOrLesson(runDescription, content.runDescription)
  );
}

/** Leaves the innermost mode. In a frame, the last Exit leads to the embedded content instead of free play. */
export function exitPageMode(raftarium: Raftarium): void {
  const { getState } = raftarium.store;
  if (hasLeftEmbeddedContent(getState())) {
    goHome(raftarium);
    return;
  }
  raftarium.exit();
  // Sheets replace each other, so an embedded exercise must be reopened after Help closes.
  if (getState().embeddedContent?.sheet != null && hasLeftEmbeddedContent(getState()))
    goHome(raftarium);
}

/** Returns to free play or, in an iframe, reopens the embedded content. */
export function goHome(raftarium: Raftarium): void {
  if (raftarium.store.getState().embeddedContent === null) raftarium.exitAll();
  else void reopenEmbeddedContent(raftarium);
}

async function reopenEmbeddedContent(raftarium: Raftarium): Promise<void> {
  const { openRunFromUrl } = await loadNavigation();
  raftarium.toggleSheet(null);
  raftarium.setComparison(null);
  await openRunFromUrl(raftarium);
  raftarium.pause();
}
