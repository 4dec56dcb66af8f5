import { tabOf } from '../store/state.js';
import { ChevronDown, Menu, PanelRight } from 'lucide-react';
import { Suspense } from 'react';
import { AttachedBar } from '../features/attached/lazy.js';
import { useApp, useMessages, useSlice, useWatched } from '../ui/app-context.js';
import { BrandMark } from '../ui/icons.js';
import { WhenIdle } from '../ui/when-idle.js';
import { isFramed } from '../ui/is-embedded.js';
import { topics } from '../../teaching/scenarios/names.js';
import { togglePanel } from '../ui/has-side-panel.js';
import { ScenarioTitle } from '../features/scenarios/lazy.js';
import { SheetButton } from '../ui/sheet-button.js';
import { WholePage } from '../features/embed/lazy.js';
import { WayOut } from '../features/presenter/lazy.js';
import { RaftName } from '../features/capabilities/lazy.js';

/** The name of the page, its main features, and the current run. */
export function Bar() {
  const words = useMessages();
  const { raftarium } = useApp();
  const open = useSlice((state) => tabOf(state) !== 'log');
  const watched = useWatched();
  const hasWays = !watched && !isFramed();
  return (
    <header className={hasWays ? 'bar with-ways' : 'bar'}>
      <SkipLink />
      <p className="brand">
        <BrandMark /> <span>Raftarium</span>
      </p>
      {hasWays && <Ways />}
      {watched && (
        <Suspense>
          <AttachedBar />
        </Suspense>
      )}
      {isFramed() && <RunButton />}
      <span className="space" />
      {hasWays && <RunButton />}
      {isFramed() ? (
        <Suspense>
          <WholePage />
        </Suspense>
      ) : (
        <SheetButton sheet="share">{words.share.title}</SheetButton>
      )}
      <button
        type="button"
        className="details"
        aria-pressed={open}
        onClick={() => togglePanel(raftarium)}
      >
        <PanelRight size="1.25em" aria-hidden="true" /> {words.top.details}
      </button>
      <MenuButton />
    </header>
  );
}

/** Buttons for scenarios, lessons and presenter mode. */
function Ways() {
  const words = useMessages();
  const { raftarium } = useApp();
  const presenting = useSlice((state) => state.presenting);
  return (
    <>
      <SheetButton sheet="scenarios">
        {words.sheets.scenarios} <small>{SCENARIOS}</small>
      </SheetButton>
      <SheetButton sheet="lessons">{words.sheets.lessons}</SheetButton>
      <button
        type="button"
        className="to-present"
        aria-pressed={presenting}
        onClick={() => raftarium.present(!presenting)}
      >
        {words.top.presentWord}
      </button>
    </>
  );
}

const SCENARIOS = Object.values(topics).flat().length;

/** The first stop of the keyboard. One press leads to the playback controls. */
function SkipLink() {
  return (
    <button
      type="button"
      className="skip"
      onClick={() => document.querySelector<HTMLElement>('.transport button:enabled')?.focus()}
    >
      {useMessages().top.skip}
    </button>
  );
}

/** The menu at the end of the footer, on pages without room for the top bar and the actions. */
export function FootMenu() {
  const presenting = useSlice((state) => state.presenting);
  const words = useMessages();
  return (
    <>
      {isFramed() ? (
        <Suspense>
          <WholePage />
        </Suspense>
      ) : (
        <SheetButton sheet="act">{words.transport.act}</SheetButton>
      )}
      <MenuButton />
      <Suspense>{presenting && !isFramed() && <WayOut />}</Suspense>
    </>
  );
}

function MenuButton() {
  return (
    <SheetButton sheet="menu" label={useMessages().top.menu}>
      <Menu size="1.4em" aria-hidden="true" />
    </SheetButton>
  );
}

/** The name of the run. Clicking it opens the setup. */
function RunButton() {
  const words = useMessages();
  // Once the user starts a new cluster, the scenario's title no longer applies.
  const isAbout = useSlice(
    ({ subject, branch, moment }) =>
      subject !== null &&
      (subject.lesson !== undefined ||
        !branch.actions.some(
          ({ timed, after }) => timed.command.do === 'cluster' && after < moment.world.events,
        )),
  );
  const nodes = useSlice((state) => state.moment.world.servers.length);
  const isBeyond = useSlice((state) => state.moment.world.capabilities.length > 0);
  return (
    <SheetButton sheet="run">
      <b>
        {isAbout ? (
          <WhenIdle>
            <ScenarioTitle />
          </WhenIdle>
        ) : (
          words.top.nodes(nodes)
        )}
        <Suspense>{!isAbout && isBeyond && <RaftName />}</Suspense>
      </b>{' '}
      <ChevronDown size="1.1em" aria-hidden="true" />
    </SheetButton>
  );
}
