/* The effects of starting the page. `startup-rules.ts` makes the decisions. */
import { dispatchFailedStart } from '../inline-scripts/failed-start.js';
import { headlineInPageLanguage } from '../diagrams/headline/page-headline.js';
import { startFirstVisitGreeting } from '../diagrams/headline/start-greeting.js';
import {
  savePresenterMode,
  wasPresentingBeforeReload,
} from '../features/presenting/presenter/presenter-mode-storage.js';
import { loadNavigation } from '../navigation/lazy.js';
import { DEFAULT_RUN_ORIGIN, GREETING_RUN_ORIGIN } from '../store/runs/default-run.js';
import { writePreferences, type Preferences } from '../store/state/preferences.js';
import { findInvalidUrlOptions, type UrlOptions } from '../store/state/url-options.js';
import { createRaftarium, type Raftarium } from '../store/store.js';
import { HISTORY_DROPPED_EVENT, SAVE_FAILED_EVENT } from '../store/util/browser-storage.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { hasRunInUrl, hasRunToOpen } from '../urls/page-urls.js';
import type { StartupPlan, Visit } from './startup-rules.js';

export function readVisit(options: UrlOptions, { newcomer }: Preferences): Visit {
  const isInFrame = isEmbedded();
  return {
    options,
    choosesParts: new URLSearchParams(window.location.search).has('parts'),
    isEmbedded: isInFrame,
    isNewcomer: newcomer,
    hasRunInUrl: hasRunInUrl(),
    hasRunToOpen: hasRunToOpen(),
    // An embedded page does not touch the browser's storage.
    wasPresenting: !isInFrame && wasPresentingBeforeReload(),
    prefersReducedMotion: window.matchMedia('(prefers-reduced-motion: reduce)').matches,
  };
}

/** Reports invalid options in the console only. They concern the URL's author, and visitors cannot fix them. */
export function warnOfInvalidUrlOptions(): void {
  for (const [option, validValues] of findInvalidUrlOptions(window.location.search))
    console.warn(`Unknown in this address: ${option}. Known: ${validValues.join(', ')}`);
}

/** Logs the error, and asks an inline script to say that the page could not be loaded. */
export function reportFailedStart(error: unknown): void {
  console.error(error);
  dispatchFailedStart();
}

export function createStoreFor(plan: StartupPlan, preferences: Preferences): Raftarium {
  const origin = plan.greets ? GREETING_RUN_ORIGIN : DEFAULT_RUN_ORIGIN;
  const raftarium = createRaftarium(origin, preferences, plan);
  raftarium.waitForHeadlines(headlineInPageLanguage);
  if (plan.savesSettings) saveSettingsOnChange(raftarium);
  raftarium.setEmbedding(plan.embedding);
  raftarium.store.setState({ offersFirstLesson: plan.offersFirstLesson });
  if (plan.presenting) raftarium.setPresenting(true);
  if (plan.greets) startFirstVisitGreeting(raftarium);
  return raftarium;
}

function saveSettingsOnChange(raftarium: Raftarium): void {
  raftarium.store.subscribe((state, before) => {
    if (state.preferences !== before.preferences)
      writePreferences(state.preferences, before.preferences);
    if (state.presenting !== before.presenting) savePresenterMode(state.presenting);
  });
  window.addEventListener(SAVE_FAILED_EVENT, () => raftarium.showProblems([{ kind: 'no-room' }]), {
    once: true,
  });
  window.addEventListener(HISTORY_DROPPED_EVENT, () =>
    raftarium.showProblems([{ kind: 'made-room' }]),
  );
}

/** Opens the run that is encoded in the URL or saved for this browser tab. Returns false if there is none. */
export async function openSavedRun(raftarium: Raftarium): Promise<boolean> {
  return hasRunToOpen() && (await loadNavigation()).openInitialRun(raftarium);
}

/**
 * Resolves when the saved run has opened, or when it starts to report loading progress. Waiting for this keeps the
 * default run from flashing on screen first. Rejects if opening the run throws before that.
 */
export function waitForRunOrProgress(
  runOpened: Promise<boolean>,
  { store }: Raftarium,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const unsubscribe = store.subscribe(({ loadProgress }) => {
      if (loadProgress !== null) finish();
    });
    const finish = () => {
      unsubscribe();
      resolve();
    };
    void runOpened.then(finish, reject);
  });
}
