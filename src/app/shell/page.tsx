import { visiblePanelTab } from '../store/app-state.js';
import { Suspense, useLayoutEffect } from 'react';
import { ActionBar } from '../features/actions/action-bar.js';
import { partsHiddenByLesson, useWords, useAppState } from '../ui/app-context.js';
import { GlossaryTooltipLoader } from './glossary-tooltip-loader.js';
import { HatchPattern } from '../ui/icons.js';
import { RenderWhenIdle } from '../ui/render-when-idle.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { LogPanel, type WelcomeRowCount } from '../diagrams/log/log-panel.js';
import { DetailsPanel } from './panel/details-panel.js';
import { HeadlineBar } from '../diagrams/headline/headline-bar.js';
import { AriaLiveRegion } from '../diagrams/headline/aria-live-region.js';
import { ActiveSheet } from './sheets/active-sheet.js';
import { PlaybackBar } from '../features/playback/playback-bar.js';
import { TopBar, FooterMenu } from './top-bar.js';
import { MainView } from './main-view.js';
import { ActiveDialog } from './dialogs.js';
import { NewcomerInvitation } from '../features/help/lazy.js';
import { PanelDragHandle } from './panel/drag-handle.js';

const renderInvitation = (room: WelcomeRowCount) => (
  <RenderWhenIdle>
    <NewcomerInvitation room={room} />
  </RenderWhenIdle>
);

/** The page for windows of any size: its regions, and the dialogs above them. `layout.css` positions them. */
export function Page() {
  const nodes = useAppState((state) => state.moment.world.servers.length);
  // Sheets open in the lecturer's window if there is one.
  const hasSheet = useAppState(
    ({ sheet, presenterWindow }) => sheet !== null && presenterWindow === null,
  );
  const isPanelOpen = useAppState((state) => visiblePanelTab(state) !== 'log') || hasSheet;
  const hasDialog = useAppState(
    ({ dialog, attachOffer, presenterWindow }) =>
      (dialog ?? attachOffer ?? presenterWindow) !== null,
  );
  const isPanelExpanded = useAppState((state) => state.isPanelExpanded);
  const hiddenParts = useAppState((state) => partsHiddenByLesson(state).join(' '));
  const showsInvitation = useShowsInvitation();
  useApplyDocumentSettings();
  return (
    <>
      <HatchPattern />
      <GlossaryTooltipLoader />
      <AriaLiveRegion />
      <div
        className={`page ${isPanelOpen ? 'open' : ''} ${isPanelOpen && isPanelExpanded ? 'tall' : ''}`}
        data-unexplained={hiddenParts}
      >
        <TopBar />
        <main style={{ '--nodes': nodes }}>
          <HeadlineBar />
          <MainView />
          <ActionBar />
          <DetailsPanel>
            <LogPanel renderBelow={showsInvitation && !isPanelOpen ? renderInvitation : null} />
          </DetailsPanel>
          {hasSheet && <ActiveSheet />}
          <Suspense>{isPanelOpen && <PanelDragHandle />}</Suspense>
        </main>
        <PlaybackBar>
          <FooterMenu />
        </PlaybackBar>
      </div>
      <Suspense>{hasDialog && <ActiveDialog />}</Suspense>
    </>
  );
}

/** True on the first visits, unless the user came for something else. */
function useShowsInvitation(): boolean {
  const newcomer = useAppState(
    ({ preferences, liveSource, subject, presenting }) =>
      preferences.newcomer && liveSource === null && subject === null && !presenting,
  );
  return newcomer && !isEmbedded();
}

/** Settings for the whole document: theme, language and text size. */
function useApplyDocumentSettings(): void {
  const words = useWords();
  const { theme, language, text } = useAppState((state) => state.preferences);
  const presenting = useAppState((state) => state.presenting);
  useLayoutEffect(() => {
    const root = document.documentElement;
    root.dataset['theme'] = theme;
    root.toggleAttribute('data-presenting', presenting);
    root.style.setProperty('--text', `${text}`);
    root.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.title = words.title;
  }, [theme, language, text, presenting, words]);
}
