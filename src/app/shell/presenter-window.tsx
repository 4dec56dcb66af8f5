import { Suspense, useEffect, useLayoutEffect, useMemo, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { presenterWords } from '../../i18n/catalogs/presenter.js';
import { mirrorStyleSheets } from '../features/presenting/presenter/mirror-style-sheets.js';
import { isOnDetour } from '../store/modes/detour.js';
import {
  AppProvider,
  useApp,
  useWords,
  useAppState,
  useLocalizedCatalog,
  useIsRecorded,
} from '../ui/app-context.js';
import { installKeyboardShortcuts } from './keyboard-listeners.js';
import { installTapFeedback } from './tap-feedback.js';
import { RunTitle } from './run-title.js';
import { useShownHeadline } from '../features/course/scenarios/stop-headline.js';
import { shownHeadlineOf } from '../features/course/scenarios/shown-headline.js';
import { localizeText } from '../../i18n/localized-text.js';
import { nextStop } from '../store/playback/scenario-stops.js';
import { ActionBar } from '../features/controls/actions/action-bar.js';
import { SheetToggleButton } from '../ui/sheet-button.js';
import { PageModeBar } from './page-mode-bar.js';
import { SheetFrame } from './sheets/sheet-frame.js';
import { PlaybackBar } from '../features/controls/playback/playback-bar.js';
import { keepPresenterWindowForReload } from '../features/presenting/presenter/presenter-window-lifecycle.js';
import { NextClassItemTitle } from '../features/presenting/class/class-menu.js';
import { PresenterNotes } from '../features/presenting/presenter/presenter-notes.js';
import { activePanelToolName, lessonProgressOf } from '../store/state/app-state.js';
import { installUndoKeys } from './undo-keys.js';
import { headlineKindOf, type HeadlineKind } from '../diagrams/headline/headline-source.js';
import { ScenarioButtons } from '../features/course/scenarios/lazy.js';
import { currentPageMode } from '../store/modes/page-modes.js';
import { panelVisibilityOf } from '../store/modes/story-layout.js';
import { HeadlineOfKind } from './headline/headline-of-kind.js';
import { DetailsPanel } from './panel/details-panel.js';
import { senderOfDroppableMessages } from '../store/playback/drop-offer.js';
import { DropMessagesButton } from './headline/drop-messages-button.js';
import { LogView } from './log-view.js';
import { MainView } from './main-view.js';
import type { Preferences } from '../store/state/preferences.js';
import '../features/course/scenarios/scenarios.css';
import './layout/presenter-window.css';

const SHEETS = ['lessons', 'scenarios', 'break-it', 'setup'] as const;

/** The kinds of headline that ask the lecturer to do something. They appear as on the projector, with their buttons. */
const INTERACTIVE_KINDS: ReadonlySet<HeadlineKind> = new Set<HeadlineKind>([
  'tool',
  'members',
  'broken',
  'load-problems',
  'load-warnings',
]);

/**
 * The lecturer's popup, with the cluster, the logs, the controls and notes. The main page renders it through a React
 * portal, so it needs no network.
 */
export function PresenterWindow({ popup }: { readonly popup: Window }) {
  const app = useApp();
  const { raftarium } = app;
  const words = useLocalizedCatalog(presenterWords);
  const { theme, language, text } = useAppState((state) => state.preferences);
  const { sheets } = useWords();
  const sheet = useAppState((state) => state.sheet);
  const nodes = useAppState((state) => state.moment.world.servers.length);
  const [container, setContainer] = useState<HTMLElement | null>(null);
  const { document: popupDocument } = popup;
  const popupApp = useMemo(
    () => ({ ...app, root: popupDocument.documentElement }),
    [app, popupDocument],
  );

  useLayoutEffect(() => {
    const root = popupDocument.createElement('div');
    root.id = 'root';
    popupDocument.body.replaceChildren(root);
    const stopStyles = mirrorStyleSheets(popupDocument);
    const stopTaps = installTapFeedback(raftarium.waitingTap, popup);
    const stopKeys = installKeyboardShortcuts(raftarium, popupDocument);
    const stopUndoKeys = installUndoKeys(raftarium, popupDocument);
    const close = () => raftarium.setPresenterWindow(null);
    popup.addEventListener('pagehide', close);
    // The diagrams measure themselves, so they must not be rendered before the popup has its root and styles.
    // oxlint-disable-next-line react/set-state-in-effect
    setContainer(root);
    return () => {
      stopStyles();
      stopTaps();
      stopKeys();
      stopUndoKeys();
      popup.removeEventListener('pagehide', close);
    };
  }, [popup, popupDocument, raftarium]);

  useLayoutEffect(
    () => applyAppearance(popupDocument, { theme, language, text }, words.presenterWindow.title),
    [popupDocument, theme, language, text, words],
  );

  // Flag the main page while the popup is open, so that the projector shows only the run.
  useEffect(() => {
    const { documentElement: projector } = document;
    projector.toggleAttribute('data-has-presenter-window', true);
    const onPageHide = () => keepPresenterWindowForReload(popup, words.presenterWindow.alone);
    window.addEventListener('pagehide', onPageHide);
    return () => {
      projector.toggleAttribute('data-has-presenter-window', false);
      window.removeEventListener('pagehide', onPageHide);
    };
  }, [popup, words]);

  return (
    container &&
    createPortal(
      <AppProvider value={popupApp}>
        <div className="presenter-window">
          <header className="bar">
            <div className="bar-start line">
              {SHEETS.map((name) => (
                <SheetToggleButton key={name} sheet={name}>
                  {sheets[name]}
                </SheetToggleButton>
              ))}
            </div>
            <PageModeBar />
          </header>
          <main inert={sheet !== null} style={{ '--nodes': nodes }}>
            <Suspense>
              <NowAndNext />
            </Suspense>
            <NotesAndPanel />
            <MainView hasMenus />
            <LogView />
            <ActionBar />
          </main>
          {sheet !== null && <SheetFrame key={sheet} sheet={sheet} />}
          <PlaybackBar />
        </div>
      </AppProvider>,
      container,
    )
  );
}

function applyAppearance(
  popupDocument: Document,
  { theme, language, text }: Pick<Preferences, 'theme' | 'language' | 'text'>,
  title: string,
): void {
  const { documentElement: root } = popupDocument;
  root.dataset['theme'] = theme;
  root.lang = language === 'zh' ? 'zh-CN' : 'en';
  root.style.setProperty('--text-scale', `${text}`);
  popupDocument.title = title;
}

/** Shows the notes, and the panel while it has a tool's choices or the lecturer has opened it. */
function NotesAndPanel() {
  const isRecorded = useIsRecorded();
  const isOpened = useAppState((state) => panelVisibilityOf(state, isRecorded) === 'shown');
  const hasChoices = useAppState((state) => activePanelToolName(state) !== null);
  return (
    <div className="notes-and-panel" data-can-hide-panel={isOpened ? '' : undefined}>
      {(isOpened || hasChoices) && <DetailsPanel canHide={isOpened} />}
      <PresenterNotes />
    </div>
  );
}

/** Shows the lecturer the current headline, and the headline that the next clicker press will bring. */
function NowAndNext() {
  const pageWords = useWords();
  const { presenterWindow, end } = useLocalizedCatalog(presenterWords);
  const { raftarium } = useApp();
  const { title } = useShownHeadline();
  const playing = useAppState((state) => state.playing);
  // Two steps in a row can have the same headline, so a new moment or step size must render this too.
  useAppState((state) => !state.playing && state.moment);
  useAppState((state) => state.preferences.stepSize);
  const isInDetour = useAppState(isOnDetour);
  const isLesson =
    useAppState((state) => lessonProgressOf(state.tool) !== undefined) && !isInDetour;
  const isInClass = useAppState((state) => state.activeClass !== null) && !isInDetour;
  const slide = useAppState((state) => state.activeClass?.slideAt(state));
  const isOver = slide === 'end';
  const coming = useAppState(nextStop);
  const hasEnded = useAppState((state) => state.lastStop?.place === 'end');
  const language = useAppState((state) => state.preferences.language);
  const kind = useAppState(headlineKindOf);
  const isByHand = useAppState((state) => state.tool?.name === 'by-hand');
  const hasLeftScenario = useAppState(
    (state) => state.runDescription?.outline !== undefined && currentPageMode(state) === 'detour',
  );
  const isRecorded = useIsRecorded();
  const sender = useAppState((state) =>
    kind === 'run' ? senderOfDroppableMessages(state, isRecorded) : null,
  );
  function nextText(): ReactNode {
    if (coming?.title !== undefined) return localizeText(coming.title, language);
    if (coming === null && isInClass && hasEnded) return <NextClassItemTitle />;
    const next = coming === null ? raftarium.previewNextStep() : raftarium.previewStop(coming);
    return shownHeadlineOf(next, pageWords).title;
  }
  if (INTERACTIVE_KINDS.has(kind))
    return (
      <header className="now-and-next headline-bar">
        <HeadlineOfKind kind={kind} />
      </header>
    );
  return (
    <header className="now-and-next">
      {isLesson && <h1>{isOver ? end : <RunTitle />}</h1>}
      {!isLesson && (
        <>
          <p className="note">{presenterWindow.now}</p>
          <h1>{isOver ? end : title}</h1>
        </>
      )}
      {!isLesson && !playing && !isOver && !isByHand && (
        <p>
          <span className="note">{presenterWindow.next}</span> <Suspense>{nextText()}</Suspense>
        </p>
      )}
      {sender !== null && <DropMessagesButton sender={sender} />}
      {hasLeftScenario && sender === null && <ScenarioButtons />}
      {coming !== null && sender === null && (
        <p className="headline-actions">
          <button type="button" onClick={() => raftarium.goToStop(coming)}>
            {presenterWindow.skip}
          </button>
        </p>
      )}
    </header>
  );
}
