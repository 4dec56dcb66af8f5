import { ChevronDown, X } from 'lucide-react';
import { Suspense, useEffect, useRef, useState, type ReactNode } from 'react';
import { playbackWords } from '../../../i18n/catalogs/playback.js';
import { lessonProgressOf, type SheetName } from '../../store/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { mayTakeFocus } from '../../ui/is-embedded.js';
import { LessonListSheet, LessonEditorSheet } from '../../features/lesson/lazy.js';
import { LecturePlaylistEditor } from '../../features/presenter/lazy.js';
import { ScenarioList } from '../../features/scenarios/lazy.js';
import { ShareForm } from '../../features/share/share-form.js';
import { ActionsSheet } from './actions-sheet.js';
import { MenuSheet } from './menu-sheet.js';
import { RunSetupSheet } from './run-setup-sheet.js';
import { PlaybackOptionsSheet } from '../../features/playback/playback-options-sheet.js';
import { handleTypeAhead } from './type-ahead.js';
import './sheets.css';

const CONTENT_BY_SHEET: Readonly<Record<SheetName, () => ReactNode>> = {
  scenarios: ScenarioList,
  lessons: LessonListSheet,
  make: LessonEditorSheet,
  run: RunSetupSheet,
  share: ShareForm,
  act: ActionsSheet,
  time: PlaybackOptionsSheet,
  menu: MenuSheet,
  class: LecturePlaylistEditor,
};

const LIST_SHEETS: readonly SheetName[] = ['scenarios', 'lessons'];

/** A sheet with its title and a close button. */
export function SheetFrame({ sheet }: { readonly sheet: SheetName }) {
  const words = useWords().sheets;
  const { raftarium } = useApp();
  const section = useRef<HTMLElement>(null);
  useEffect(() => moveFocusIntoSheet(section.current, raftarium), [raftarium]);
  // No type-ahead in presenter mode, where a clicker sends "b" to blank the screen.
  const isList = useAppState(({ presenting }) => !presenting && LIST_SHEETS.includes(sheet));
  useEffect(() => {
    const list = isList ? section.current : null;
    list?.addEventListener('keydown', handleTypeAhead);
    return () => list?.removeEventListener('keydown', handleTypeAhead);
  }, [isList]);
  const { below } = useCatalogWords(playbackWords);
  const [endMarker, hasMore] = useIsOutOfView();
  const Content = CONTENT_BY_SHEET[sheet];
  return (
    <section className="sheet" aria-label={words[sheet]} ref={section} tabIndex={-1}>
      <header>
        <h2>{words[sheet]}</h2>
        {hasMore && (
          // The keyboard and screen readers get there by themselves.
          <button
            type="button"
            className="plain to-rest"
            tabIndex={-1}
            aria-hidden="true"
            onClick={() => section.current?.scrollBy(0, 0.7 * section.current.clientHeight)}
          >
            {below} <ChevronDown size="1.1em" />
          </button>
        )}
        <button
          type="button"
          className="icon"
          aria-label={words.close}
          title={words.close}
          onClick={() => raftarium.toggleSheet(null)}
        >
          <X size="1.3em" />
        </button>
      </header>
      <Suspense>
        <Content />
      </Suspense>
      <div ref={endMarker} />
    </section>
  );
}

/**
 * Returns a ref, and whether its element is scrolled out of its parent. Phones draw no scroll bar that would show this.
 */
function useIsOutOfView() {
  const element = useRef<HTMLDivElement>(null);
  const [isOut, setOut] = useState(false);
  useEffect(() => {
    const { current } = element;
    if (current === null) return undefined;
    const observer = new IntersectionObserver(
      (entries) => setOut(entries.at(-1)?.isIntersecting === false),
      { root: current.parentElement },
    );
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  return [element, isOut] as const;
}

/** Moves the focus to a newly opened part of the page, and back once it closes, or on to the lesson or scenario that it opened. */
function moveFocusIntoSheet(sheet: HTMLElement | null, { store }: Raftarium): () => void {
  const { subject } = store.getState();
  const previousFocus = document.activeElement;
  const wasKeyboardFocus = previousFocus?.matches(':focus-visible') === true;
  if (mayTakeFocus()) sheet?.focus({ preventScroll: true });
  return () => {
    if (!wasKeyboardFocus) return;
    const { subject: newSubject, tool } = store.getState();
    // A lesson that is still being fetched takes the focus when it appears.
    const next =
      lessonProgressOf(tool) === undefined
        ? document.querySelector('.transport .round:nth-child(2)')
        : (document.querySelector('.lesson-card .primary') ??
          document.querySelector('.lesson-card'));
    const target = newSubject === null || newSubject === subject ? previousFocus : next;
    if (target instanceof HTMLElement) target.focus();
  };
}
