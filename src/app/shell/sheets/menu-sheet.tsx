import {
  ChartGantt,
  CircleHelp,
  Clapperboard,
  FlaskConical,
  GraduationCap,
  Hammer,
  Monitor,
  Presentation,
  Puzzle,
  Share2,
  Table,
  Waypoints,
} from 'lucide-react';
import { Suspense, type ReactNode } from 'react';
import { LANGUAGE_NAMES, loadLanguage, type Language } from '../../../i18n/languages.js';
import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import type { Theme } from '../../store/preferences.js';
import type { MainViewName } from '../../store/app-state.js';
import { useApp, useWords, useAppState, useIsLive, useCatalogWords } from '../../ui/app-context.js';
import { isEmbedded } from '../../ui/is-embedded.js';
import { openPresenterWindow } from '../../features/presenter/window-lifecycle.js';
import { LecturePlaylistView } from '../../features/presenter/lazy.js';

/** Settings for the look and language of the page, and links to everything that is not part of the run. */
export function MenuSheet() {
  const words = useWords();
  const { raftarium } = useApp();
  const isLive = useIsLive();
  const presenting = useAppState((state) => state.presenting);
  // The presenter window already lists the lecture's items.
  const showsLectureItems = useAppState(
    ({ lecture, presenterWindow }) => lecture !== null && presenterWindow === null,
  );
  const fold = useCatalogWords(stateMachineWords);
  const { inMenu } = useCatalogWords(capabilityWords);
  const offersStateMachineView = useAppState(
    ({ view, moment }) => view === 'fold' || moment.world.capabilities.includes('snapshots'),
  );
  return (
    <>
      <Suspense>{showsLectureItems && <LecturePlaylistView />}</Suspense>
      <ul className="menu">
        {!isLive && !isEmbedded() && (
          <li>
            <button type="button" onClick={() => raftarium.toggleSheet('scenarios')}>
              <Clapperboard size="1.3em" aria-hidden="true" /> {words.sheets.scenarios}
            </button>
          </li>
        )}
        {!isLive && (
          <li>
            <button type="button" onClick={() => raftarium.toggleSheet('lessons')}>
              <GraduationCap size="1.3em" aria-hidden="true" /> {words.sheets.lessons}
            </button>
          </li>
        )}
        <li>
          <button type="button" onClick={() => raftarium.toggleSheet('act')}>
            <Hammer size="1.3em" aria-hidden="true" /> {words.sheets.act}
          </button>
        </li>
        {!isLive && (
          <li>
            <button type="button" className="to-run" onClick={() => raftarium.toggleSheet('run')}>
              <Waypoints size="1.3em" aria-hidden="true" /> {words.sheets.run}
            </button>
          </li>
        )}
        {!isLive && (
          <li>
            <button type="button" onClick={() => raftarium.toggleSheet('run')}>
              <Puzzle size="1.3em" aria-hidden="true" /> {inMenu}
            </button>
          </li>
        )}
        <ViewMenuItem view="space-time">
          <ChartGantt size="1.3em" aria-hidden="true" /> {words.view.names['space-time']}
        </ViewMenuItem>
        {offersStateMachineView && (
          <ViewMenuItem view="fold">
            <Table size="1.3em" aria-hidden="true" /> {fold.name}
          </ViewMenuItem>
        )}
        <li>
          <button type="button" onClick={() => raftarium.toggleSheet('share')}>
            <Share2 size="1.3em" aria-hidden="true" /> {words.share.title}
          </button>
        </li>
        {!isLive && (
          <li>
            <button type="button" onClick={() => raftarium.setDialog('lab')}>
              <FlaskConical size="1.3em" aria-hidden="true" /> {words.top.lab}
            </button>
          </li>
        )}
        <li>
          <button
            type="button"
            aria-pressed={presenting}
            onClick={() => raftarium.setPresenting(!presenting)}
          >
            <Presentation size="1.3em" aria-hidden="true" /> {words.top.present}
          </button>
        </li>
        {!isEmbedded() && (
          <li>
            <button type="button" onClick={() => openPresenterWindow(raftarium)}>
              <Monitor size="1.3em" aria-hidden="true" /> {words.top.presenterWindow}
            </button>
          </li>
        )}
        <li>
          <button type="button" onClick={() => raftarium.setDialog('help')}>
            <CircleHelp size="1.3em" aria-hidden="true" /> {words.top.help}
          </button>
        </li>
      </ul>
      <LanguageSwitch />
      <ThemeSwitch />
      <TextSizeSwitch />
    </>
  );
}

/** Shows a view in place of the cluster, or the cluster again. */
function ViewMenuItem({
  view,
  children,
}: {
  readonly view: MainViewName;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const isShown = useAppState((state) => state.view === view);
  return (
    <li>
      <button
        type="button"
        aria-pressed={isShown}
        onClick={() => {
          raftarium.toggleSheet(null);
          raftarium.showView(isShown ? 'cluster' : view);
        }}
      >
        {children}
      </button>
    </li>
  );
}

function LanguageSwitch() {
  const words = useWords();
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.language);
  async function choose(language: Language): Promise<void> {
    await loadLanguage(language);
    raftarium.updatePreferences({ language });
  }
  return (
    <div className="switch" role="group" aria-label={words.top.language}>
      {(Object.keys(LANGUAGE_NAMES) as Language[]).map((language) => (
        <button
          key={language}
          type="button"
          lang={language}
          aria-pressed={current === language}
          onClick={() => void choose(language)}
        >
          {LANGUAGE_NAMES[language]}
        </button>
      ))}
    </div>
  );
}

function ThemeSwitch() {
  const words = useWords().top.themes;
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.theme);
  return (
    <div className="switch" role="group" aria-label={words.title}>
      {(['light', 'dark'] as const satisfies readonly Theme[]).map((theme) => (
        <button
          key={theme}
          type="button"
          aria-pressed={current === theme}
          onClick={() => raftarium.updatePreferences({ theme })}
        >
          {words[theme]}
        </button>
      ))}
    </div>
  );
}

const TEXT_SCALES = [1, 1.15, 1.3, 1.5, 1.75] as const;

/** The reader's own text size. */
function TextSizeSwitch() {
  const words = useWords().top.text;
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.text);
  const index = TEXT_SCALES.findIndex((factor) => factor >= current);
  const selectScale = (next: number) => () => {
    const text = TEXT_SCALES[next];
    if (text !== undefined) raftarium.updatePreferences({ text });
  };
  return (
    <div className="switch" role="group" aria-label={words.title}>
      <button
        type="button"
        aria-label={words.smaller}
        disabled={index <= 0}
        onClick={selectScale(index - 1)}
      >
        A−
      </button>
      <output>{Math.round(100 * current)} %</output>
      <button
        type="button"
        aria-label={words.larger}
        disabled={index === TEXT_SCALES.length - 1}
        onClick={selectScale(index + 1)}
      >
        A+
      </button>
    </div>
  );
}
