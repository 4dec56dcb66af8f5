/* Offers the saved runs that did not open, one at a time. */
import type { ValidationProblem } from '../../core/history/validation-problem.js';
import type { SavedRun } from '../store/runs/saved-browser-tab.js';
import { deleteSetAsideRun, readSetAsideRuns } from '../store/runs/set-aside-runs.js';
import type { Raftarium } from '../store/store.js';
import { BrowserTabRestorer } from './restore-browser-tab.js';
import { saveBrowserTab } from './save-browser-tab.js';

/** Shows the offer if any run is set aside, together with other problems. */
export function offerSetAsideRuns(
  raftarium: Raftarium,
  problems: readonly ValidationProblem[] = [],
): void {
  const count = readSetAsideRuns().length;
  raftarium.showProblems(count === 0 ? problems : [{ kind: 'set-aside', count }, ...problems]);
}

/** Opens a run in place of the current one, to which Undo or Exit returns. It stays set aside until the tab is saved. */
export async function openSetAsideRun(raftarium: Raftarium, run: SavedRun): Promise<void> {
  const tab = { playing: false, run, url: '', previousRun: null, modes: [] };
  const restorer = new BrowserTabRestorer(raftarium, tab);
  if ((await restorer.restoreOpenRun()) && saveBrowserTab(raftarium).isSaved)
    deleteSetAsideRun(run);
  offerSetAsideRuns(raftarium, restorer.problems);
}
