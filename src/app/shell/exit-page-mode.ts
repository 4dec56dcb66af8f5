import { loadNavigation } from '../navigation/lazy.js';
import type { AppState, EmbeddedContent } from '../store/state/app-state.js';
import { currentPageMode, type PageMode } from '../store/modes/page-modes.js';
import { isSameScenarioOrLesson } from '../store/modes/same-content.js';
import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { isOnClassDetour } from '../store/modes/class-item.js';
import { isSameComparison } from '../store/modes/comparison-mode.js';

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
  if (!OUTER_MODES.has(mode)) return !isEmbeddedContentOnTop(state, content);
  return isOnClassDetour(state) || hasLeftEmbeddedContent(state);
}

function isEmbeddedContentOnTop(state: AppState, content: EmbeddedContent): boolean {
  switch (content.kind) {
    case 'sheet':
      return state.sheet === content.sheet;
    case 'comparison':
      return state.sheet === null && isSameComparison(state.comparison, content.comparison);
    case 'run':
      return (
        OUTER_MODES.has(currentPageMode(state)) &&
        isSameScenarioOrLesson(state.runDescription, content.runDescription)
      );
  }
}

/** Returns whether another run has taken the place of a frame's content, as after "Next lesson". */
function hasLeftEmbeddedContent(state: AppState): boolean {
  const { embeddedContent: content, activeClass } = state;
  if (content === null || activeClass !== null) return false;
  return OUTER_MODES.has(currentPageMode(state)) && !isEmbeddedContentOnTop(state, content);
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
  if (getState().embeddedContent?.kind === 'sheet' && hasLeftEmbeddedContent(getState()))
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
