import { BUILT_IN_TRACE_NAMES } from '../../teaching/scenarios/built-in-trace-loaders.js';
import { ATTACH_HASH_PREFIX } from '../store/live-cluster/attach-hash-prefix.js';
import {
  CLASS_EDITOR_OPEN_DRAFT_KEY,
  RESULTS_OPEN_DRAFT_KEY,
  UNREAD_LOGS_OPEN_DRAFT_KEY,
} from '../store/state/drafts.js';
import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { decodeIfEncoded } from '../../formats/decode-if-encoded.js';
import {
  COMPARISON_HASH_PREFIX,
  EXERCISE_HASH_PREFIX,
  LOGS_HASH_PREFIX,
  CLASS_HASH_PREFIX,
  QUESTION_HASH_PREFIX,
  remoteLessonUrl,
  RUN_HASH_PREFIX,
  lessonNameInUrl,
  scenarioNameInUrl,
  TRACE_HASH_PREFIX,
} from '../urls/page-urls.js';
import { guardOpening, hasOpeningBrokenPage } from '../store/runs/opening-guard.js';
import {
  listSavedRuns,
  readSavedBrowserTab,
  type SavedBrowserTab,
} from '../store/runs/saved-browser-tab.js';
import { setRunsAside } from '../store/runs/set-aside-runs.js';
import { BrowserTabRestorer } from './restore-browser-tab.js';
import { saveBrowserTab } from './save-browser-tab.js';
import { offerSetAsideRuns } from './set-aside-offer.js';
import { restoreClassSlide } from './stored-modes.js';
import { loadRecordings, loadScenarios } from '../features/course/scenarios/lazy.js';
import { loadClass } from '../features/presenting/class/lazy.js';
import {
  openRemoteLesson,
  openFilesFromUrls,
  openRunLink,
} from '../features/explore/open-files/open-files.js';
import { loadLogQuestions } from '../features/explore/log-questions/lazy.js';
import { loadLesson } from '../features/course/lesson/lazy.js';

/**
 * Opens the page's first run, and returns whether there was a run to open. A reload restores the run that was open.
 * Otherwise, the run comes from the URL, or else from this tab's storage. If the URL lists real nodes, the page offers
 * to connect to them.
 */
export async function openInitialRun(raftarium: Raftarium): Promise<boolean> {
  if (isEmbedded()) return openFirstRunFromUrl(raftarium);
  // Read the hash first, because opening a run closes any sheet and can change the URL.
  const { hash } = window.location;
  const tab = readSavedBrowserTab();
  const isBroken = tab !== null && hasOpeningBrokenPage();
  let isTabSetAside = isBroken && setRunsAside(listSavedRuns(tab));
  const isOpen = await guardOpening(async () => {
    if (tab === null || isBroken) return openFirstRunFromUrl(raftarium);
    const restorer = new BrowserTabRestorer(raftarium, tab);
    const isRestored = await openRunFromUrlOrTab(raftarium, tab, restorer);
    isTabSetAside = restorer.unopened.length > 0 && setRunsAside(restorer.unopened);
    return isRestored;
  });
  if (isTabSetAside) saveBrowserTab(raftarium, { replacesLastVisit: false });
  offerSetAsideRuns(raftarium, raftarium.store.getState().problems);
  offerLiveClusterFromHash(raftarium, hash);
  return isOpen;
}

/** Opens the URL's run in place of the default run, which the user never saw, so Undo must not return to it. */
async function openFirstRunFromUrl(raftarium: Raftarium): Promise<boolean> {
  const isOpen = await openRunFromUrl(raftarium);
  if (isOpen) raftarium.clearUndoHistory();
  return isOpen;
}

function isReload(): boolean {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation !== undefined && 'type' in navigation && navigation.type !== 'navigate';
}

/** Restores a tab's runs, and shows what went wrong with them. */
async function openRunFromUrlOrTab(
  raftarium: Raftarium,
  tab: SavedBrowserTab,
  restorer: BrowserTabRestorer,
): Promise<boolean> {
  const isOpen = await restoreTab(raftarium, tab, restorer);
  // A hosted lesson is fetched again instead of being restored, and the results can be open over it too.
  if (isReload() && raftarium.drafts.read(RESULTS_OPEN_DRAFT_KEY) === true)
    raftarium.store.setState({ sheet: 'results' });
  raftarium.showProblems([
    ...raftarium.store.getState().problems,
    ...restorer.problems,
    ...(tab.isOutgrown === true ? [{ kind: 'earlier-version' } as const] : []),
  ]);
  return isOpen;
}

async function restoreTab(
  raftarium: Raftarium,
  savedTab: SavedBrowserTab,
  restorer: BrowserTabRestorer,
): Promise<boolean> {
  const shouldRestore = isReload() && canRestore(savedTab);
  await restorer.restoreFreePlayRuns();
  const openUrl = restorer.hasOwnRun ? openRunFromUrl : openFirstRunFromUrl;
  if (!shouldRestore && (await openUrl(raftarium))) return true;
  // Keep any errors about the URL visible after the previous run is restored.
  const { problems, sheet } = raftarium.store.getState();
  const recording = shouldRestore ? findRecordingName(scenarioNameInUrl()) : undefined;
  const { hash } = window.location;
  const isClass = hash.startsWith(CLASS_HASH_PREFIX);
  const resumeClass = async () => (await loadClass()).resumeClassFromHash(raftarium, hash);
  const isOnDetour = isClass && (await restorer.restoreClassItem());
  if (isOnDetour) {
    await resumeClass();
    raftarium.toggleSheet(null);
  }
  // Resuming a class can report that its hosted file no longer loads.
  const shownProblems = problems.length > 0 ? problems : raftarium.store.getState().problems;
  const isOpen = await restorer.restoreOpenRun();
  raftarium.showProblems(shownProblems);
  if (raftarium.store.getState().sheet === null && sheet !== null) raftarium.toggleSheet(sheet);
  if (isOpen && recording !== undefined)
    (await loadRecordings()).showRecordingDescription(raftarium, recording);
  // A run saved without a URL came from another tab, so show its description, which the user has not seen.
  if (isOpen && savedTab.url === '') raftarium.selectTab('story');
  if (isOpen && isClass && !isOnDetour) await resumeClass();
  if (isOpen && savedTab.classSlide) restoreClassSlide(raftarium, savedTab.classSlide);
  const coversRun = [
    COMPARISON_HASH_PREFIX,
    LOGS_HASH_PREFIX,
    EXERCISE_HASH_PREFIX,
    QUESTION_HASH_PREFIX,
  ].some((one) => hash.startsWith(one));
  if (shouldRestore && coversRun) await openRunFromUrl(raftarium);
  if (shouldRestore && raftarium.drafts.read(CLASS_EDITOR_OPEN_DRAFT_KEY) === true)
    raftarium.store.setState({ sheet: 'class' });
  if (shouldRestore && raftarium.drafts.read(UNREAD_LOGS_OPEN_DRAFT_KEY) === true)
    (await loadLogQuestions()).openLogSheetForRun(raftarium);
  return isOpen;
}

/** Offers to attach the page to the real nodes in an address. */
export function offerLiveClusterFromHash(raftarium: Raftarium, hash: string): void {
  if (hash.startsWith(ATTACH_HASH_PREFIX))
    raftarium.offerToAttach(hash.slice(ATTACH_HASH_PREFIX.length).replaceAll(/%2C/gi, ','));
}

/** Opens the content that a URL refers to, and returns whether anything was opened. */
export async function openRunFromUrl(
  raftarium: Raftarium,
  url: URL | Location = window.location,
): Promise<boolean> {
  const isOpen = await openContentOfUrl(raftarium, url);
  if (isOpen && isEmbedded()) raftarium.markEmbeddedContent();
  return isOpen;
}

async function openContentOfUrl(raftarium: Raftarium, url: URL | Location): Promise<boolean> {
  const { hash } = url;
  if (hash.startsWith(RUN_HASH_PREFIX))
    return openRunLink(raftarium, hash.slice(RUN_HASH_PREFIX.length));
  if (hash.startsWith(TRACE_HASH_PREFIX)) {
    return openFilesFromUrls(
      raftarium,
      hash.slice(TRACE_HASH_PREFIX.length).split(',').map(decodeIfEncoded),
    );
  }
  if (hash.startsWith(CLASS_HASH_PREFIX))
    return (await loadClass()).openClassFromHash(raftarium, hash);
  if (hash.startsWith(EXERCISE_HASH_PREFIX)) {
    raftarium.showExercise(hash.slice(EXERCISE_HASH_PREFIX.length));
    return true;
  }
  if (hash.startsWith(LOGS_HASH_PREFIX))
    return (await loadLogQuestions()).openLogSheetFromHash(raftarium, hash);
  if (hash.startsWith(COMPARISON_HASH_PREFIX)) {
    const { openComparisonByName } = await loadScenarios();
    return openComparisonByName(raftarium, hash.slice(COMPARISON_HASH_PREFIX.length));
  }
  if (hash.startsWith(QUESTION_HASH_PREFIX)) {
    const { openQuestionByName } = await loadScenarios();
    return openQuestionByName(raftarium, hash.slice(QUESTION_HASH_PREFIX.length));
  }
  const lesson = lessonNameInUrl(url);
  if (lesson !== null) return (await loadLesson()).openLessonByName(raftarium, lesson);
  const name = scenarioNameInUrl(url);
  if (name === null) {
    const file = remoteLessonUrl(url);
    return file !== null && openRemoteLesson(raftarium, file);
  }
  const recording = findRecordingName(name);
  if (recording === undefined) return (await loadScenarios()).openScenarioByName(raftarium, name);
  return (await loadRecordings()).openBundledRecording(raftarium, recording);
}

/** True if the address holds a run, or the URLs of a recording. Such a link is removed once its run is open. */
export const hasRunLinkInAddress = (): boolean =>
  [RUN_HASH_PREFIX, TRACE_HASH_PREFIX].some((prefix) => window.location.hash.startsWith(prefix));

function canRestore({ url, run }: SavedBrowserTab): boolean {
  if (url !== window.location.href || hasRunLinkInAddress()) return false;
  // Restore a recording only if its files were saved in time. Otherwise, it is loaded from its URL.
  if (typeof run !== 'string') return run.packed !== null;
  // A lesson from another server may have been corrected, so it is fetched again.
  return !(isLesson(run) && remoteLessonUrl() !== null);
}

const findRecordingName = (name: string | null) => BUILT_IN_TRACE_NAMES.find((one) => one === name);

/** Whether a saved run is a lesson. */
const isLesson = (file: string) => /^ {2}"steps": /m.test(file);
