import { visiblePanelTab } from '../store/app-state.js';
import { ChevronDown, Menu, PanelRight } from 'lucide-react';
import { Suspense } from 'react';
import { AttachedStatusBar } from '../features/attached/lazy.js';
import { useApp, useWords, useAppState, useIsLive } from '../ui/app-context.js';
import { BrandLogo } from '../ui/icons.js';
import { RenderWhenIdle } from '../ui/render-when-idle.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { SCENARIOS_BY_TOPIC } from '../../teaching/scenarios/scenario-names.js';
import { toggleDetailsPanel } from '../ui/side-panel.js';
import { ScenarioTitle } from '../features/scenarios/lazy.js';
import { SheetToggleButton } from '../ui/sheet-button.js';
import { OpenFullPageLink } from '../features/embed/lazy.js';
import { ExitPresenterButton } from '../features/presenter/lazy.js';
import { RaftVariantName } from '../features/capabilities/lazy.js';

/** The name of the page, its main features, and the current run. */
export function TopBar() {
  const words = useWords();
  const { raftarium } = useApp();
  const isPanelOpen = useAppState((state) => visiblePanelTab(state) !== 'log');
  const isLive = useIsLive();
  const hasNavigation = !isLive && !isEmbedded();
  return (
    <header className={hasNavigation ? 'bar with-ways' : 'bar'}>
      <SkipLink />
      <p className="brand">
        <BrandLogo /> <span>Raftarium</span>
      </p>
      {hasNavigation && <NavigationButtons />}
      {isLive && (
        <Suspense>
          <AttachedStatusBar />
        </Suspense>
      )}
      {isEmbedded() && <RunSetupButton />}
      <span className="space" />
      {hasNavigation && <RunSetupButton />}
      {isEmbedded() ? (
        <Suspense>
          <OpenFullPageLink />
        </Suspense>
      ) : (
        <SheetToggleButton sheet="share">{words.share.title}</SheetToggleButton>
      )}
      <button
        type="button"
        className="details"
        aria-pressed={isPanelOpen}
        onClick={() => toggleDetailsPanel(raftarium)}
      >
        <PanelRight size="1.25em" aria-hidden="true" /> {words.top.details}
      </button>
      <MenuButton />
    </header>
  );
}

/** Buttons for scenarios, lessons and presenter mode. */
function NavigationButtons() {
  const words = useWords();
  const { raftarium } = useApp();
  const presenting = useAppState((state) => state.presenting);
  return (
    <>
      <SheetToggleButton sheet="scenarios">
        {words.sheets.scenarios} <small>{SCENARIO_COUNT}</small>
      </SheetToggleButton>
      <SheetToggleButton sheet="lessons">{words.sheets.lessons}</SheetToggleButton>
      <button
        type="button"
        className="to-present"
        aria-pressed={presenting}
        onClick={() => raftarium.setPresenting(!presenting)}
      >
        {words.top.presentWord}
      </button>
    </>
  );
}

const SCENARIO_COUNT = Object.values(SCENARIOS_BY_TOPIC).flat().length;

/** The first stop of the keyboard. One press leads to the playback controls. */
function SkipLink() {
  return (
    <button
      type="button"
      className="skip"
      onClick={() => document.querySelector<HTMLElement>('.transport button:enabled')?.focus()}
    >
      {useWords().top.skip}
    </button>
  );
}

/** The menu at the end of the footer, on pages without room for the top bar and the actions. */
export function FooterMenu() {
  const presenting = useAppState((state) => state.presenting);
  const words = useWords();
  return (
    <>
      {isEmbedded() ? (
        <Suspense>
          <OpenFullPageLink />
        </Suspense>
      ) : (
        <SheetToggleButton sheet="act">{words.playback.act}</SheetToggleButton>
      )}
      <MenuButton />
      <Suspense>{presenting && !isEmbedded() && <ExitPresenterButton />}</Suspense>
    </>
  );
}

function MenuButton() {
  return (
    <SheetToggleButton sheet="menu" label={useWords().top.menu}>
      <Menu size="1.4em" aria-hidden="true" />
    </SheetToggleButton>
  );
}

/** The name of the run. Clicking it opens the setup. */
function RunSetupButton() {
  const words = useWords();
  // Once the user starts a new cluster, the scenario's title no longer applies.
  const hasSubjectTitle = useAppState(
    ({ subject, branch, moment }) =>
      subject !== null &&
      (subject.lesson !== undefined ||
        !branch.actions.some(
          ({ timed, after }) => timed.command.do === 'cluster' && after < moment.world.events,
        )),
  );
  const nodes = useAppState((state) => state.moment.world.servers.length);
  const hasCapabilities = useAppState((state) => state.moment.world.capabilities.length > 0);
  return (
    <SheetToggleButton sheet="run">
      <b>
        {hasSubjectTitle ? (
          <RenderWhenIdle>
            <ScenarioTitle />
          </RenderWhenIdle>
        ) : (
          words.top.nodes(nodes)
        )}
        <Suspense>{!hasSubjectTitle && hasCapabilities && <RaftVariantName />}</Suspense>
      </b>{' '}
      <ChevronDown size="1.1em" aria-hidden="true" />
    </SheetToggleButton>
  );
}
