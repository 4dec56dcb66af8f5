import { renderToStaticMarkup } from 'react-dom/server';
import { LANGUAGE_NAMES, loadLanguage, type Language } from '../../src/i18n/languages.js';
import { GREETING_RUN_ORIGIN, DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { ActionBar } from '../../src/app/features/controls/actions/action-bar.js';
import { createAnnouncer } from '../../src/app/ui/screen-reader-announcer.js';
import { RequestInputProvider } from '../../src/app/features/controls/send/request-input.js';
import { TopBar } from '../../src/app/shell/top-bar.js';
import { HeadlineBar } from '../../src/app/shell/headline/headline-bar.js';
import { startFirstVisitGreeting } from '../../src/app/diagrams/headline/start-greeting.js';
import { PlaybackBar } from '../../src/app/features/controls/playback/playback-bar.js';
import { nodeClassNames, termTextsOf } from '../../src/app/diagrams/stage/node-disc.js';
import { layoutAttributes } from '../../src/app/shell/layout/regions.js';
import { PanelButton } from '../../src/app/shell/panel/panel-button.js';
import { AppProvider, useAppState, useWords } from '../../src/app/ui/app-context.js';
import type { OpeningServer } from './opening-cluster.js';

/**
 * The prerendered states: `first` is a first visit, and `other` is any visit whose run is unknown until the scripts
 * load.
 */
const START_KINDS = ['first', 'other'] as const;

const languages = Object.keys(LANGUAGE_NAMES) as Language[];
await Promise.all(languages.map(loadLanguage));

/** The first view before any script has loaded: a template for each language and opening state. */
export const firstPaintTemplates = languages
  .flatMap((language) =>
    START_KINDS.map(
      (kind) => `<template id="${kind}-${language}">${renderFirstPaint(language, kind)}</template>`,
    ),
  )
  .join('');

function renderFirstPaint(language: Language, kind: (typeof START_KINDS)[number]): string {
  const raftarium = createRaftarium(kind === 'first' ? GREETING_RUN_ORIGIN : DEFAULT_RUN_ORIGIN, {
    theme: 'light',
    language,
    text: 1,
    letterKeys: true,
    skipQuiet: true,
    stepSize: 'round',
    inspectDetails: false,
    newcomer: true,
  });
  if (kind === 'first') {
    startFirstVisitGreeting(raftarium);
    raftarium.play();
  }
  const { store } = raftarium;
  // Server rendering uses a store's initial state.
  store.getInitialState = store.getState;
  const frames = { add: () => () => {} };
  return renderToStaticMarkup(
    <AppProvider
      value={{ raftarium, frames, announcer: createAnnouncer(), root: undefined as never }}
    >
      <RequestInputProvider>
        {kind === 'first' ? <FirstVisitPage /> : <OtherVisitPage />}
      </RequestInputProvider>
    </AppProvider>,
  );
}

/** Has every region that affects the size of the stage, so that the servers stay in place when the live page starts. */
function FirstVisitPage() {
  const words = useWords();
  const state = useAppState((whole) => whole);
  const servers = state.moment.world.servers.map((server): OpeningServer => ({
    id: server.id,
    className: nodeClassNames(server, false),
    details: termTextsOf(server.node.currentTerm, words),
  }));
  return (
    <div className="page" data-actions-in-bar data-opening-servers={JSON.stringify(servers)}>
      <TopBar />
      {/* This is not a `PageRegionGrid`, because the security policy forbids its style attribute in HTML. */}
      <main className="regions" {...layoutAttributes(state, false)}>
        <HeadlineBar />
        {/* `opening-cluster.tsx` draws the servers here. */}
        <div className="main-view">
          <div className="stage">
            <div className="tabs-room" />
            <div className="stage-box" />
          </div>
        </div>
        <ActionBar />
        <div className="log-view" />
        <div className="details-panel">
          <PanelButton controls="panel-body" />
          <div className="panel-body" id="panel-body" />
        </div>
        <PlaybackBar />
      </main>
    </div>
  );
}

function OtherVisitPage() {
  return (
    <div className="page" data-actions-in-bar>
      <TopBar />
      <main className="regions">
        {/* `first-view.inline.ts` fills in the title of a lesson or a scenario. */}
        <section className="headline-bar">
          <div className="headline">
            <h1 id="first-title"> </h1>
          </div>
        </section>
        <PlaybackBar />
      </main>
    </div>
  );
}
