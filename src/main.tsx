import { loadLanguage } from './i18n/languages.js';
import { readPreferences } from './app/store/state/preferences.js';
import { parseUrlOptions } from './app/store/state/url-options.js';
import { createAnnouncer } from './app/ui/screen-reader-announcer.js';
import { runWhenIdle } from './app/ui/idle.js';
import { lessonNameInUrl, remoteLessonUrl, scenarioNameInUrl } from './app/urls/page-urls.js';
import { installKeyboardShortcuts } from './app/shell/keyboard-listeners.js';
import { installTapFeedback } from './app/shell/tap-feedback.js';
import { installUndoKeys } from './app/shell/undo-keys.js';
import { renderPage, replayEarlyClick } from './app/shell/render-page.js';
import * as startup from './app/shell/startup.js';
import { planStartup } from './app/shell/startup-rules.js';
import './app/ui/styles/fonts.css';
import './app/shell/index.css';

// Do not start without the root element. In a browser that is too old, an inline script has replaced it with a notice.
if (document.getElementById('root') !== null) startApp().catch(startup.reportFailedStart);

/**
 * Starts the page. This is a function because a top-level `await` would block all modules that import from this one.
 *
 * After any error here, an inline script reports a failed start, so an optional part must catch its own errors.
 */
async function startApp(): Promise<void> {
  const firstHash = window.location.hash;
  const nameInUrl = lessonNameInUrl() ?? scenarioNameInUrl() ?? remoteLessonUrl();
  const options = parseUrlOptions(window.location.search);
  startup.warnOfInvalidUrlOptions();
  const preferences = { ...readPreferences(), ...options.preferences };
  await loadLanguage(preferences.language);
  const plan = planStartup(startup.readVisit(options, preferences));
  const raftarium = startup.createStoreFor(plan, preferences);

  const runOpened = startup.openSavedRun(raftarium);
  await startup.waitForRunOrProgress(runOpened, raftarium);
  const announcer = createAnnouncer();
  renderPage(raftarium, announcer, options.hiddenParts);

  const isOpen = await runOpened;
  if (options.speed !== null) raftarium.setSpeed(options.speed);
  const playback = plan.playback[isOpen ? 'openedRun' : 'defaultRun'];
  if (playback !== 'keep') raftarium[playback]();
  setTimeout(replayEarlyClick);
  installTapFeedback(raftarium.waitingTap);
  installKeyboardShortcuts(raftarium);
  installUndoKeys(raftarium);
  const notLoaded = isOpen ? null : nameInUrl;
  await new Promise<void>(runWhenIdle);
  const { finishSetupWhenIdle } = await import('./app/shell/idle-setup.js');
  await finishSetupWhenIdle(raftarium, announcer, firstHash, notLoaded);
}
