import { builtInScenarioOf } from '../../teaching/scenarios/built-in-scenario.js';
import { visibleExerciseCode } from '../store/actions/log-sheet-actions.js';
import type { AppState } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { overlayHashOf } from '../urls/overlay-hash.js';
import {
  EXERCISE_HASH_PREFIX,
  LESSON_URL_PARAM,
  lessonNameInUrl,
  pageBaseUrl,
  scenarioUrl,
} from '../urls/page-urls.js';
import { hasRunLinkInAddress, offerLiveClusterFromHash, openRunFromUrl } from './open-url.js';
import { startAutosave } from './autosave.js';
import { hasUnfetchedFile } from './save-browser-tab.js';
import { listenForDropAndPaste } from './drop-and-paste.js';
import { isOwnHistoryEntry, syncWithBrowserHistory } from './browser-history.js';
import { replaceAddress, replaceHash } from '../store/util/browser-address.js';
import { presentedClass } from '../store/modes/class-item.js';

/**
 * Opens runs when the URL changes. Outside a frame, it also shows the open scenario in the address bar, and keeps the
 * run saved. `firstHash` is the hash with which the page opened.
 */
export function syncRunWithBrowser(raftarium: Raftarium, firstHash = ''): void {
  listenForDropAndPaste(raftarium);
  removeLinkFromAddress(raftarium, firstHash);
  const firstLesson = raftarium.store.getState().runDescription?.lesson;
  const updateAddress = () => {
    // A lesson's address belongs to the lesson that it opened, and not to a copy.
    const lesson = raftarium.store.getState().runDescription?.lesson;
    const isFirstLesson = lesson !== undefined && lesson.parts === firstLesson?.parts;
    if (!isFirstLesson || lessonNameInUrl() === null) showScenarioInUrl(raftarium);
  };
  if (!isEmbedded()) syncWithBrowserHistory(raftarium, updateAddress);
  // Takes a copy of the address, because opening a run can change it again in the meantime.
  const openAddress = (address: string) => {
    const url = new URL(address);
    void openRunFromUrl(raftarium, url)
      .then(() => removeLinkFromAddress(raftarium, url.hash))
      .finally(() => {
        if (isEmbedded()) return;
        offerLiveClusterFromHash(raftarium, url.hash);
        // A link that is entered during a class is a detour, so a reload must still find the class.
        const activeClass = presentedClass(raftarium.store.getState());
        if (activeClass !== null) replaceHash(activeClass.hash);
      });
  };
  window.addEventListener('hashchange', ({ newURL }) => {
    // Do not reopen the URL after Back or Forward to one of the page's own history entries, because the page still has
    // that run.
    if (!isOwnHistoryEntry(window.history.state)) openAddress(newURL);
  });
  // Handles an address that was entered before this module loaded.
  const { hash, href } = window.location;
  const initial = raftarium.store.getState();
  const hasWrittenHash = initial.activeClass !== null || initial.liveSource !== null;
  if (hash !== '' && hash !== firstHash && !hasWrittenHash) openAddress(href);
  if (isEmbedded()) return;
  if (lessonNameInUrl() === null && !hasRunLinkInAddress()) showScenarioInUrl(raftarium);
  raftarium.store.subscribe((state, before) => {
    const { runDescription, liveSource } = state;
    const descriptionChanged =
      runDescription?.lesson?.name !== before.runDescription?.lesson?.name ||
      (['name', 'title', 'isChangedCopy'] as const).some(
        (field) => runDescription?.[field] !== before.runDescription?.[field],
      );
    const hasDetached = liveSource === null && before.liveSource !== null;
    if (descriptionChanged || hasDetached || hashOf(state) !== hashOf(before))
      showScenarioInUrl(raftarium);
  });
  startAutosave(raftarium);
}

/**
 * Removes a link that has been read from the address, since the run will soon differ from it. If its files did
 * not arrive, it stays as long as Try again is offered. An iframe always keeps its URL, because it has no other copy of
 * the run.
 */
function removeLinkFromAddress(raftarium: Raftarium, readHash: string): void {
  if (isEmbedded() || window.location.hash !== readHash || !hasRunLinkInAddress()) return;
  if (!hasUnfetchedFile(raftarium)) return replaceHash('');
  const stopWaiting = raftarium.store.subscribe(() => {
    if (hasUnfetchedFile(raftarium)) return;
    stopWaiting();
    removeLinkFromAddress(raftarium, readHash);
  });
}

function hashOf(state: AppState): string | null {
  const exerciseCode = visibleExerciseCode(state);
  return exerciseCode === null ? overlayHashOf(state) : `${EXERCISE_HASH_PREFIX}${exerciseCode}`;
}

/** Returns the address of the open built-in scenario or recording; null for any other run. */
function builtInUrlOf({ runDescription }: AppState): string | null {
  const name = builtInScenarioOf(runDescription) ?? runDescription?.recording;
  return name === undefined ? null : scenarioUrl(name);
}

/** Sets the URL to the open sheet or comparison, or else to the run's own address, or else to the page's base URL. */
function showScenarioInUrl(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const { liveSource, activeClass } = state;
  if (liveSource !== null || activeClass !== null) return;
  const hash = hashOf(state);
  const builtInUrl = hash === null ? builtInUrlOf(state) : null;
  const url = new URL(builtInUrl ?? `${pageBaseUrl()}${hash ?? ''}`);
  url.search = window.location.search;
  if (builtInUrl !== null && url.searchParams.has(LESSON_URL_PARAM))
    url.searchParams.delete(LESSON_URL_PARAM);
  replaceAddress(url);
}
