import { Menu } from 'lucide-react';
import { Suspense, type ReactNode } from 'react';
import { ClassEditorButton } from '../features/teacher-tools/class-editor/class-editor-button.js';
import { OpenFullPageLink } from '../features/sharing/embed/lazy.js';
import { LogSheetButton } from '../features/explore/log-questions/log-sheet-button.js';
import { openPresenterWindow } from '../features/presenting/presenter/open-presenter-window.js';
import { ShareMenu } from '../features/sharing/share/share-menu.js';
import { isInClass } from '../store/modes/class-item.js';
import { useApp, useAppState, useWords } from '../ui/app-context.js';
import { BrandLogo, ChineseLanguageIcon } from '../ui/icons.js';
import { isEmbedded } from '../ui/is-embedded.js';
import type { Markup } from '../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../ui/menu.js';
import { SheetToggleButton } from '../ui/sheet-button.js';
import { AppearanceSettings } from './appearance-settings.js';
import { PageModeBar } from './page-mode-bar.js';
import { goHome } from './exit-page-mode.js';
import { EditClassButton } from '../features/presenting/class/lazy.js';

/** One button for each feature, and Exit. `top-bar.css` moves the buttons that do not fit into ☰. */
export function TopBar() {
  const presenting = useAppState((state) => state.presenting);
  const pageKind = presenting ? 'for-presenter' : 'with-nav';
  const kind = isEmbedded() ? 'in-frame' : pageKind;
  return (
    <header className={`bar ${kind}`}>
      <SkipLink />
      <div className="bar-start line">
        {!presenting && <HomeButton />}
        {kind === 'with-nav' && <LearningButtons />}
      </div>
      <PageModeBar />
      <div className="bar-end line">
        {kind === 'with-nav' && (
          <>
            <ToolButtons />
            <AppearanceMenu />
          </>
        )}
        <Suspense>{kind === 'in-frame' && <OpenFullPageLink />}</Suspense>
        <OverflowMenu>
          {kind === 'for-presenter' ? (
            <>
              <ValuesButton />
              <LearningButtons />
              <PresenterButtons />
            </>
          ) : (
            <PageMenuButtons />
          )}
        </OverflowMenu>
      </div>
    </header>
  );
}

/**
 * The buttons in the ☰ menu. An iframe with embedded content offers only Share and Help, which do not navigate away.
 */
function PageMenuButtons(): Markup {
  const { sheets } = useWords();
  const hasEmbeddedContent = useAppState((state) => state.embeddedContent !== null);
  return hasEmbeddedContent ? (
    <>
      <ShareMenu />
      <SheetToggleButton sheet="help">{sheets.help}</SheetToggleButton>
    </>
  ) : (
    <>
      <LearningButtons />
      <ToolButtons />
    </>
  );
}

function HomeButton() {
  const { raftarium } = useApp();
  const { top } = useWords();
  const home = useAppState((state) => state.embeddedContent === null) ? top.home : top.embedHome;
  return (
    <button
      type="button"
      className="brand"
      aria-label={home}
      title={home}
      onClick={() => goHome(raftarium)}
    >
      <BrandLogo />{' '}
      <span className="brand-name" translate="no">
        Raftarium
      </span>
    </button>
  );
}

function LearningButtons() {
  const { sheets } = useWords();
  return (['lessons', 'scenarios', 'break-it'] as const).map((sheet) => (
    <SheetToggleButton key={sheet} sheet={sheet}>
      {sheets[sheet]}
    </SheetToggleButton>
  ));
}

function ToolButtons() {
  const { sheets, top } = useWords();
  const { raftarium } = useApp();
  const servers = useAppState((state) => state.moment.world.servers.length);
  // A comparison has its own servers, and hides the cluster that Setup changes.
  const isComparing = useAppState((state) => state.comparison !== null);
  const presenting = useAppState((state) => state.presenting);
  // The plan has its own Present button.
  const isPlanning = useAppState((state) => state.sheet === 'class');
  return (
    <>
      <SheetToggleButton sheet="setup">
        {sheets.setup} {!isComparing && <small className="note">{top.nodes(servers)}</small>}
      </SheetToggleButton>
      <ShareMenu />
      {!isPlanning && (
        <button
          type="button"
          className="to-present"
          aria-pressed={isEmbedded() ? presenting : undefined}
          onClick={() => raftarium.setPresenting(!presenting)}
        >
          {top.presentWord}
        </button>
      )}
      <ClassEditorButton />
      <SheetToggleButton sheet="help">{sheets.help}</SheetToggleButton>
    </>
  );
}

function PresenterButtons(): Markup {
  const { raftarium } = useApp();
  const { sheets, top } = useWords();
  const hasClass = useAppState(isInClass);
  return (
    <>
      <SheetToggleButton sheet="setup">{sheets.setup}</SheetToggleButton>
      <ShareMenu />
      <Suspense>{hasClass && <EditClassButton />}</Suspense>
      <button
        type="button"
        className="to-presenter-window"
        onClick={() => openPresenterWindow(raftarium)}
      >
        {top.presenterWindow}
      </button>
    </>
  );
}

function ValuesButton(): Markup {
  const { raftarium } = useApp();
  function show(): void {
    raftarium.toggleSheet(null);
    raftarium.showLogView('values');
  }
  return (
    <button type="button" onClick={show}>
      {useWords().logView.names.values}
    </button>
  );
}

function ViewButton({ view }: { readonly view: 'replication' | 'space-time' }) {
  const { raftarium } = useApp();
  function show(): void {
    raftarium.toggleSheet(null);
    raftarium.showView(view);
  }
  return (
    <button type="button" className={`to-${view}`} onClick={show}>
      {useWords().view.names[view]}
    </button>
  );
}

function AppearanceMenu() {
  const { appearance } = useWords().top;
  return (
    <MenuButton
      className="to-appearance"
      label={appearance}
      buttonLabel={`Aa 中: ${appearance}`}
      button={
        <>
          Aa <ChineseLanguageIcon />
        </>
      }
    >
      {() => <AppearanceSettings />}
    </MenuButton>
  );
}

function OverflowMenu({ children }: { readonly children: ReactNode }) {
  const { menu } = useWords().top;
  return (
    <MenuButton
      className="to-menu icon"
      label={menu}
      buttonLabel={menu}
      button={<Menu size="1.4em" aria-hidden="true" />}
    >
      {(close) => (
        <>
          {/* Keep the ☰ menu open when Share is clicked, because closing it would also close Share's submenu. */}
          <div
            className="nav-menu"
            role="presentation"
            onClick={({ target }) => {
              if ((target as Element).closest('.nav-menu > button:not(.to-share)') !== null)
                close();
            }}
          >
            <ViewButton view="replication" />
            <ViewButton view="space-time" />
            <LogSheetButton />
            {children}
          </div>
          <hr />
          <AppearanceSettings />
        </>
      )}
    </MenuButton>
  );
}

/** The first element in the tab order. It moves the focus to the playback controls. */
function SkipLink() {
  return (
    <button
      type="button"
      className="skip"
      onClick={() =>
        document
          .querySelector<HTMLElement>('.transport button:not([aria-disabled="true"])')
          ?.focus()
      }
    >
      {useWords().top.skip}
    </button>
  );
}
