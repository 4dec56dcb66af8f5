import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { loadLanguage } from './i18n/languages.js';
import { GREETING, opening } from './app/store/default-run.js';
import { readPreferences, writePreferences } from './app/store/preferences.js';
import { createRaftarium, type Raftarium } from './app/store/store.js';
import { strangeIn, wishesIn, type Part } from './app/store/url-options.js';
import { createAnnouncer, type Announcer } from './app/ui/announcer.js';
import { AppProvider } from './app/ui/app-context.js';
import { Boundary, Missing } from './app/ui/lazy-component.js';
import { startFrames } from './app/ui/frame-loop.js';
import { whenIdle } from './app/ui/idle.js';
import { isFramed } from './app/ui/is-embedded.js';
import { hasRun } from './app/features/share/address.js';
import { handOver } from './app/shell/idle-setup.js';
import { listenToKeys } from './app/shell/keyboard.js';
import { Page } from './app/shell/page.js';
import { isApart } from './app/ui/has-side-panel.js';
import { keepPresenting, wasPresenting } from './app/features/presenter/kept.js';
import { loadShare } from './app/features/share/lazy.js';
import './app/ui/styles/fonts.css';
import './app/ui/styles/index.css';

void open();

/** A function, because a top-level `await` would block all modules that import from this one. */
async function open(): Promise<void> {
  const wishes = wishesIn(window.location.search);
  // Warns the URL's author; visitors cannot fix it.
  for (const [strange, known] of strangeIn(window.location.search))
    console.warn(`Unknown in this address: ${strange}. Known: ${known.join(', ')}`);
  const preferences = { ...readPreferences(), ...wishes.preferences };
  await loadLanguage(preferences.language);
  const raftarium = createRaftarium(opening, preferences, !isFramed());
  if (preferences.details && isApart()) raftarium.turnTo('state');

  if (!isFramed()) {
    raftarium.store.subscribe((state, before) => {
      if (state.preferences !== before.preferences)
        writePreferences(state.preferences, before.preferences);
      if (state.presenting !== before.presenting) keepPresenting(state.presenting);
    });
  }

  if (wishes.presents ?? (!isFramed() && wasPresenting())) raftarium.present(true);

  // Newcomers get the greeting, unless the URL has options for the run.
  const { presenting } = raftarium.store.getState();
  const asksForRun =
    presenting || wishes.speed !== null || wishes.plays !== null || wishes.without.length > 0;
  if (preferences.newcomer && !isFramed() && !hasRun() && !asksForRun) raftarium.greet(GREETING);

  const opened = openRun(raftarium).then((isThere) => {
    // With `?parts=`, the panel stays closed unless a lesson needs it.
    const isLesson = raftarium.store.getState().subject?.lesson !== undefined;
    if (wishes.without.length > 0 && !isLesson) raftarium.turnTo('log');
    return isThere;
  });
  await soon(opened, raftarium);
  const announcer = createAnnouncer();
  show(raftarium, announcer, wishes.without);

  // Plays on opening, unless the visitor prefers reduced motion, the page is embedded, or an opened run was paused.
  const isCalm = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
  const plays = !(await opened) && !isFramed() && !presenting;
  if (wishes.speed !== null) raftarium.setSpeed(wishes.speed);
  if ((wishes.plays ?? plays) && !isCalm) raftarium.play();
  if (!(wishes.plays ?? !isFramed())) raftarium.pause();
  setTimeout(pressAgain);
  listenToKeys(raftarium);
  whenIdle(() => void handOver(raftarium, announcer));
}

/** Opens the run in the address or in the tab; false if there is none. */
async function openRun(raftarium: Raftarium): Promise<boolean> {
  return hasRun() && (await loadShare()).openLast(raftarium);
}

/** Resolves once the run is open, so that the default run does not flash first, or once its progress is shown. */
function soon(opened: Promise<boolean>, { store }: Raftarium): Promise<void> {
  return new Promise((resolve) => {
    const stop = store.subscribe(({ opening }) => {
      if (opening !== null) go();
    });
    const go = () => {
      stop();
      resolve();
    };
    void opened.then(go, go);
  });
}

function show(raftarium: Raftarium, announcer: Announcer, without: readonly Part[]): void {
  const root = document.getElementById('root');
  if (root === null) return;
  root.dataset['without'] = without.join(' ');
  const page = (
    <StrictMode>
      <AppProvider
        value={{
          raftarium,
          frames: startFrames(raftarium),
          announcer,
          root: document.documentElement,
        }}
      >
        <Boundary instead={<Missing />}>
          <Page />
        </Boundary>
      </AppProvider>
    </StrictMode>
  );
  // Replaces the prerendered page synchronously.
  flushSync(() => createRoot(root).render(page));
}

/** Repeats a click on a button that did not work yet (`index.html`), if the button still has the same name. */
function pressAgain(): void {
  const { pressed } = document.getElementById('root')?.dataset ?? {};
  if (pressed === undefined) return;
  const buttons = [...document.querySelectorAll<HTMLElement>('#root button')];
  buttons.find((one) => (one.ariaLabel ?? one.textContent) === pressed)?.click();
}
