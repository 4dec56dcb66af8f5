import { hasChallengeGoal } from '../../teaching/scenarios/challenge-names.js';
import type { ConsoleApi } from '../store/console-api.js';
import type { AppState } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import type { ScreenReaderAnnouncer } from '../ui/screen-reader-announcer.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { reconnectPresenterWindow } from '../features/presenting/presenter/presenter-window-lifecycle.js';
import { registerServiceWorker } from '../navigation/register-service-worker.js';
import { enableAutoScrollIntoView } from './scroll-into-view.js';
import { installFocusRecovery } from './focus-recovery.js';
import { enablePrintAtScreenSize } from './printing.js';
import { loadShare } from '../features/sharing/share/lazy.js';
import { loadEmbed } from '../features/sharing/embed/lazy.js';
import { loadComparison } from '../features/course/comparison/lazy.js';
import { loadScenarios } from '../features/course/scenarios/lazy.js';
import { loadGallery } from '../features/explore/gallery/lazy.js';
import { syncRunWithBrowser } from '../navigation/index.js';
import { startScreenReaderNarration } from './screen-reader-narration.js';
import { repeatableRunOf } from '../store/modes/comparison-mode.js';

/**
 * Starts everything that the first render does not need, once the page is idle. From then on, the run is saved and
 * announced to screen readers, and responds to the URL, the console and an embedding page. Rejects if a part that
 * the page needs cannot be loaded.
 */
export async function finishSetupWhenIdle(
  raftarium: Raftarium,
  announcer: ScreenReaderAnnouncer,
  firstHash: string,
  notLoaded: string | null,
): Promise<void> {
  installFocusRecovery();
  enableAutoScrollIntoView();
  watchChallenges(raftarium);
  prefetchComparisonInSetup(raftarium);
  if (!isEmbedded()) {
    enablePrintAtScreenSize();
    reconnectPresenterWindow(raftarium);
    void registerServiceWorker();
  }
  startScreenReaderNarration(raftarium, announcer);
  syncRunWithBrowser(raftarium, firstHash);
  const consoleApi = installConsoleApi(raftarium);
  if (isEmbedded()) {
    const [api, { servePostMessageApi }] = await Promise.all([consoleApi, loadEmbed()]);
    servePostMessageApi(window.parent, raftarium, api, notLoaded);
  } else {
    // Outside a frame, the page works without the console.
    await consoleApi.catch(console.error);
  }
  // Prefetch Share and Scenarios, so that they open at once. Do this last, so that it delays nothing that the page needs.
  void loadShare();
  // If the prefetch fails, the sheet itself reports that.
  if (!isEmbedded()) loadGallery().catch(() => {});
}

async function installConsoleApi(raftarium: Raftarium): Promise<ConsoleApi> {
  const api = (await import('../store/console-api.js')).createConsoleApi(raftarium);
  Object.assign(window, { raftarium: api });
  return api;
}

/** Setup may offer a comparison. If the prefetch fails, the comparison itself reports that. */
function prefetchComparisonInSetup({ store }: Raftarium): void {
  store.subscribe((state, before) => {
    if (state.sheet === 'setup' && before.sheet !== 'setup' && repeatableRunOf(state) !== null)
      loadComparison().catch(() => {});
  });
}

function watchChallenges(raftarium: Raftarium): void {
  const onChange = ({ runDescription }: AppState, before?: AppState) => {
    if (
      runDescription === null ||
      runDescription === before?.runDescription ||
      !hasChallengeGoal(runDescription)
    )
      return;
    void loadScenarios().then((module) =>
      module.showChallengeCardWhenSolved(raftarium, runDescription),
    );
  };
  onChange(raftarium.store.getState());
  raftarium.store.subscribe(onChange);
}
