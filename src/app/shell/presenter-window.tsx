import { Suspense, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { presentingWords } from '../../i18n/catalogs/presenting.js';
import { isAside } from '../store/detour.js';
import { useCaption } from '../diagrams/headline/use-caption.js';
import { sayingOf } from '../diagrams/headline/paused-headline.js';
import { AppProvider, useApp, useMessages, useSlice, useWordsOf } from '../ui/app-context.js';
import { listenToKeys } from './keyboard.js';
import { ScenarioTitle } from '../features/scenarios/index.js';
import { useScenarioWords } from '../features/scenarios/words.js';
import { ActSheet } from './sheets/act.js';
import { SheetButton } from '../ui/sheet-button.js';
import { Unfolded } from './sheets/sheet-frame.js';
import { Transport } from '../features/playback/transport.js';
import { captionAt, letterAfter } from '../features/presenter/bookmarks.js';
import { awaitPage, shareStyles } from '../features/presenter/desk-window.js';
import { NextItem } from '../features/presenter/class-order.js';
import { Notes } from '../features/presenter/notes.js';
import { isAtEnd } from '../features/presenter/teaching.js';
import { WayHome } from '../features/presenter/way-home.js';
import { lessonProgressOf } from '../store/state.js';
import './presenter-window.css';

/**
 * The lecturer's popup: the controls, what comes next, and notes. It is a portal of the projector's page, so it needs
 * no network.
 */
export function Desk({ desk }: { readonly desk: Window }) {
  const { raftarium, ...app } = useApp();
  const words = useWordsOf(presentingWords);
  const { theme, language, text } = useSlice((state) => state.preferences);
  const { sheets, top } = useMessages();
  const sheet = useSlice((state) => state.sheet);
  const [place, setPlace] = useState<HTMLElement | null>(null);
  const { document: page } = desk;
  const here = useMemo(
    () => ({ ...app, raftarium, root: page.documentElement }),
    // The frame loop stays the same for as long as the page.
    // oxlint-disable-next-line react/exhaustive-deps
    [raftarium, page],
  );

  useLayoutEffect(() => {
    const root = page.createElement('div');
    root.id = 'root';
    page.body.replaceChildren(root);
    const stopStyles = shareStyles(page);
    const stopKeys = listenToKeys(raftarium, page);
    const close = () => raftarium.openDesk(null);
    desk.addEventListener('pagehide', close);
    setPlace(root);
    return () => {
      stopStyles();
      stopKeys();
      desk.removeEventListener('pagehide', close);
    };
  }, [desk, page, raftarium]);

  useLayoutEffect(() => {
    const { documentElement: root } = page;
    root.dataset['theme'] = theme;
    root.lang = language === 'zh' ? 'zh-CN' : 'en';
    root.style.setProperty('--text', `${text}`);
    page.title = words.desk.title;
  }, [page, theme, language, text, words]);

  // The projector only shows the run.
  useEffect(() => {
    const { documentElement: projector } = document;
    projector.toggleAttribute('data-desk', true);
    const leave = () => awaitPage(desk, words.desk.alone);
    window.addEventListener('pagehide', leave);
    return () => {
      projector.toggleAttribute('data-desk', false);
      window.removeEventListener('pagehide', leave);
    };
  }, [desk, words]);

  return (
    place &&
    createPortal(
      <AppProvider value={here}>
        <main className="desk">
          <Suspense>
            <Now />
          </Suspense>
          <Notes />
          <Suspense>
            {sheet === null ? (
              <section className="sheet" aria-label={words.desk.acts}>
                <h2>{words.desk.acts}</h2>
                <ActSheet />
              </section>
            ) : (
              <Unfolded key={sheet} sheet={sheet} />
            )}
          </Suspense>
        </main>
        <Transport>
          <SheetButton sheet="run">{sheets.run}</SheetButton>
          <SheetButton sheet="menu">{top.menu}</SheetButton>
        </Transport>
      </AppProvider>,
      place,
    )
  );
}

/** The headline on the projector, and the one after the next step. */
function Now() {
  const messages = useMessages();
  const { desk, end } = useWordsOf(presentingWords);
  const { raftarium } = useApp();
  const { title } = useCaption();
  const playing = useSlice((state) => state.playing);
  const isAway = useSlice(isAside);
  const isLesson = useSlice((state) => lessonProgressOf(state.tool) !== undefined) && !isAway;
  const isClass = useSlice((state) => state.lecture !== null) && !isAway;
  const sign = useSlice((state) => state.lecture?.signAt(state));
  const isOver = sign === 'end';
  const scenarios = useScenarioWords();
  const caption = useSlice((state) => captionAt(state, scenarios));
  const tool = useSlice((state) => state.tool?.name);
  function next(): string {
    const moment = raftarium.ahead();
    const coming = captionAt({ ...raftarium.store.getState(), moment }, scenarios);
    return coming ?? sayingOf(moment, messages).title;
  }
  return (
    <header>
      {isAway && <WayHome isAlone />}
      {isLesson && <h1>{isOver ? end : <ScenarioTitle />}</h1>}
      {!isLesson && (
        <>
          <p className="note">{desk.now}</p>
          <h1>{isOver ? end : sign === 'point' ? desk.point : (caption ?? title)}</h1>
        </>
      )}
      {!isLesson && !playing && !isOver && (
        <p>
          <span className="note">{desk.next}</span>{' '}
          {sign === 'point' ? (
            <Suspense>
              <NextItem />
            </Suspense>
          ) : isClass && isAtEnd(raftarium, 1) ? (
            desk.point
          ) : (
            next()
          )}
        </p>
      )}
      {(tool === 'cut' || tool === 'partition') && <p className="desk-tool">{desk[tool]}</p>}
      {!playing && !isAway && <ToBookmark />}
    </header>
  );
}

/** Skips to the scenario's next bookmark, which can be dozens of steps away. */
function ToBookmark() {
  const { desk } = useWordsOf(presentingWords);
  const { raftarium } = useApp();
  const letter = useSlice((state) => letterAfter(state, raftarium.playhead().time));
  const time = useSlice(({ subject }) => subject?.marks?.[letter ?? '']);
  if (letter === null || time === undefined) return null;
  return (
    <p className="desk-bookmark">
      <button type="button" onClick={() => raftarium.moveBy(time - raftarium.playhead().time)}>
        {desk.skip(letter)}
      </button>{' '}
      <span className="note">{desk.playOn}</span>
    </p>
  );
}
