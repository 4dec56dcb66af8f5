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
import { LANGUAGES, loadLanguage, type Language } from '../../../i18n/languages.js';
import { foldWords } from '../../../i18n/catalogs/fold.js';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import type { Theme } from '../../store/preferences.js';
import type { View } from '../../store/state.js';
import { useApp, useMessages, useSlice, useWatched, useWordsOf } from '../../ui/app-context.js';
import { isFramed } from '../../ui/is-embedded.js';
import { openDesk } from '../../features/presenter/desk-window.js';
import { ClassOrder } from '../../features/presenter/lazy.js';

/** Settings for the look and language of the page, and links to everything that is not part of the run. */
export function MenuSheet() {
  const words = useMessages();
  const { raftarium } = useApp();
  const watched = useWatched();
  const presenting = useSlice((state) => state.presenting);
  // The presenter window already lists the lecture's items.
  const isClass = useSlice(({ lecture, desk }) => lecture !== null && desk === null);
  const fold = useWordsOf(foldWords);
  const { inMenu } = useWordsOf(whichRaftWords);
  const folds = useSlice(
    ({ view, moment }) => view === 'fold' || moment.world.capabilities.includes('snapshots'),
  );
  return (
    <>
      <Suspense>{isClass && <ClassOrder />}</Suspense>
      <ul className="menu">
        {!watched && !isFramed() && (
          <li>
            <button type="button" onClick={() => raftarium.unfold('scenarios')}>
              <Clapperboard size="1.3em" aria-hidden="true" /> {words.sheets.scenarios}
            </button>
          </li>
        )}
        {!watched && (
          <li>
            <button type="button" onClick={() => raftarium.unfold('lessons')}>
              <GraduationCap size="1.3em" aria-hidden="true" /> {words.sheets.lessons}
            </button>
          </li>
        )}
        <li>
          <button type="button" onClick={() => raftarium.unfold('act')}>
            <Hammer size="1.3em" aria-hidden="true" /> {words.sheets.act}
          </button>
        </li>
        {!watched && (
          <li>
            <button type="button" className="to-run" onClick={() => raftarium.unfold('run')}>
              <Waypoints size="1.3em" aria-hidden="true" /> {words.sheets.run}
            </button>
          </li>
        )}
        {!watched && (
          <li>
            <button type="button" onClick={() => raftarium.unfold('run')}>
              <Puzzle size="1.3em" aria-hidden="true" /> {inMenu}
            </button>
          </li>
        )}
        <ViewEntry view="space-time">
          <ChartGantt size="1.3em" aria-hidden="true" /> {words.view.names['space-time']}
        </ViewEntry>
        {folds && (
          <ViewEntry view="fold">
            <Table size="1.3em" aria-hidden="true" /> {fold.name}
          </ViewEntry>
        )}
        <li>
          <button type="button" onClick={() => raftarium.unfold('share')}>
            <Share2 size="1.3em" aria-hidden="true" /> {words.share.title}
          </button>
        </li>
        {!watched && (
          <li>
            <button type="button" onClick={() => raftarium.openAbove('lab')}>
              <FlaskConical size="1.3em" aria-hidden="true" /> {words.top.lab}
            </button>
          </li>
        )}
        <li>
          <button
            type="button"
            aria-pressed={presenting}
            onClick={() => raftarium.present(!presenting)}
          >
            <Presentation size="1.3em" aria-hidden="true" /> {words.top.present}
          </button>
        </li>
        {!isFramed() && (
          <li>
            <button type="button" onClick={() => openDesk(raftarium)}>
              <Monitor size="1.3em" aria-hidden="true" /> {words.top.desk}
            </button>
          </li>
        )}
        <li>
          <button type="button" onClick={() => raftarium.openAbove('help')}>
            <CircleHelp size="1.3em" aria-hidden="true" /> {words.top.help}
          </button>
        </li>
      </ul>
      <LanguageSwitch />
      <ThemeSwitch />
      <TextSize />
    </>
  );
}

/** Shows a view in place of the cluster, or the cluster again. */
function ViewEntry({ view, children }: { readonly view: View; readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const isShown = useSlice((state) => state.view === view);
  return (
    <li>
      <button
        type="button"
        aria-pressed={isShown}
        onClick={() => {
          raftarium.unfold(null);
          raftarium.show(isShown ? 'cluster' : view);
        }}
      >
        {children}
      </button>
    </li>
  );
}

function LanguageSwitch() {
  const words = useMessages();
  const { raftarium } = useApp();
  const chosen = useSlice((state) => state.preferences.language);
  async function choose(language: Language): Promise<void> {
    await loadLanguage(language);
    raftarium.prefer({ language });
  }
  return (
    <div className="switch" role="group" aria-label={words.top.language}>
      {(Object.keys(LANGUAGES) as Language[]).map((language) => (
        <button
          key={language}
          type="button"
          lang={language}
          aria-pressed={chosen === language}
          onClick={() => void choose(language)}
        >
          {LANGUAGES[language]}
        </button>
      ))}
    </div>
  );
}

function ThemeSwitch() {
  const words = useMessages().top.themes;
  const { raftarium } = useApp();
  const chosen = useSlice((state) => state.preferences.theme);
  return (
    <div className="switch" role="group" aria-label={words.title}>
      {(['light', 'dark'] as const satisfies readonly Theme[]).map((theme) => (
        <button
          key={theme}
          type="button"
          aria-pressed={chosen === theme}
          onClick={() => raftarium.prefer({ theme })}
        >
          {words[theme]}
        </button>
      ))}
    </div>
  );
}

const FACTORS = [1, 1.15, 1.3, 1.5, 1.75] as const;

/** The reader's own text size. */
function TextSize() {
  const words = useMessages().top.text;
  const { raftarium } = useApp();
  const chosen = useSlice((state) => state.preferences.text);
  const at = FACTORS.findIndex((factor) => factor >= chosen);
  const to = (next: number) => () => {
    const text = FACTORS[next];
    if (text !== undefined) raftarium.prefer({ text });
  };
  return (
    <div className="switch" role="group" aria-label={words.title}>
      <button type="button" aria-label={words.smaller} disabled={at <= 0} onClick={to(at - 1)}>
        A−
      </button>
      <output>{Math.round(100 * chosen)} %</output>
      <button
        type="button"
        aria-label={words.larger}
        disabled={at === FACTORS.length - 1}
        onClick={to(at + 1)}
      >
        A+
      </button>
    </div>
  );
}
