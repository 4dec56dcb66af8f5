import type { Run } from '../../core/history/run.js';
import { endOpeningGuard } from '../store/runs/opening-guard.js';
import type { AppState } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import { saveBrowserTab } from './save-browser-tab.js';

const SAVE_DELAY_MS = 1000;

/** Playback alone can make a run too long to reopen, so the run is also saved after this many events. */
const EVENTS_PER_SAVE = 100_000;

const lengthInSaves = ({ branch }: AppState): number =>
  Math.floor(branch.tip.world.events / EVENTS_PER_SAVE);

/**
 * Saves the run soon after each change, and at once when the page is hidden or left. Phones often close a hidden page
 * without any further event. Warns once if a run is too long to reopen.
 */
export function startAutosave(raftarium: Raftarium): void {
  endOpeningGuard();
  let warnedRun: Run | null = null;
  let pendingSave: ReturnType<typeof setTimeout> | undefined;
  function saveChanges(): void {
    clearTimeout(pendingSave);
    pendingSave = undefined;
    const { problems } = saveBrowserTab(raftarium);
    if (problems.length === 0 || raftarium.run() === warnedRun) return;
    warnedRun = raftarium.run();
    raftarium.showProblems(problems);
  }
  function saveSoon(): void {
    clearTimeout(pendingSave);
    pendingSave = setTimeout(saveChanges, SAVE_DELAY_MS);
  }
  // Every edit of a run changes the Undo history. The user may have made one before this module loaded.
  if (raftarium.store.getState().undoHistory.done.length > 0) saveSoon();
  raftarium.store.subscribe((state, before) => {
    if (
      state.undoHistory !== before.undoHistory ||
      state.runDescription !== before.runDescription ||
      lengthInSaves(state) !== lengthInSaves(before)
    )
      saveSoon();
  });
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) return;
    if (pendingSave !== undefined) saveChanges();
    // A glance at an old tab must not replace the run of a tab that the user has just closed.
    else saveBrowserTab(raftarium, { replacesLastVisit: false });
  });
  window.addEventListener('pagehide', () => saveBrowserTab(raftarium));
}
