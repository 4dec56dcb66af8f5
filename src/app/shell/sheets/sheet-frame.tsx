import { ChevronDown, X } from 'lucide-react';
import { Suspense, useEffect, useRef, useState, type ReactNode } from 'react';
import { goToWords } from '../../../i18n/catalogs/go-to.js';
import { lessonProgressOf, type Sheet } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { isInUse } from '../../ui/is-embedded.js';
import { LessonsSheet, MakeSheet } from '../../features/lesson/lazy.js';
import { ClassPlan } from '../../features/presenter/lazy.js';
import { ScenarioList } from '../../features/scenarios/lazy.js';
import { ShareFields } from '../../features/share/share.js';
import { ActSheet } from './act.js';
import { MenuSheet } from './menu.js';
import { RunSheet } from './run.js';
import { TimeSheet } from '../../features/playback/time-sheet.js';
import { typeAhead } from './type-ahead.js';
import './sheets.css';

const CONTENT: Readonly<Record<Sheet, () => ReactNode>> = {
  scenarios: ScenarioList,
  lessons: LessonsSheet,
  make: MakeSheet,
  run: RunSheet,
  share: ShareFields,
  act: ActSheet,
  time: TimeSheet,
  menu: MenuSheet,
  class: ClassPlan,
};

const LISTS: readonly Sheet[] = ['scenarios', 'lessons'];

/** A sheet with its title and a close button. */
export function Unfolded({ sheet }: { readonly sheet: Sheet }) {
  const words = useMessages().sheets;
  const { raftarium } = useApp();
  const section = useRef<HTMLElement>(null);
  useEffect(() => keepPlace(section.current, raftarium), [raftarium]);
  // No type-ahead in presenter mode, where a clicker sends "b" to blank the screen.
  const isList = useSlice(({ presenting }) => !presenting && LISTS.includes(sheet));
  useEffect(() => {
    const list = isList ? section.current : null;
    list?.addEventListener('keydown', typeAhead);
    return () => list?.removeEventListener('keydown', typeAhead);
  }, [isList]);
  const { below } = useWordsOf(goToWords);
  const [end, hasMore] = useIsOutOfView();
  const Content = CONTENT[sheet];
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
          onClick={() => raftarium.unfold(null)}
        >
          <X size="1.3em" />
        </button>
      </header>
      <Suspense>
        <Content />
      </Suspense>
      <div ref={end} />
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
      (changes) => setOut(changes.at(-1)?.isIntersecting === false),
      { root: current.parentElement },
    );
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  return [element, isOut] as const;
}

/** Moves the focus to a newly opened part of the page, and back once it closes, or on to the lesson or scenario that it opened. */
function keepPlace(part: HTMLElement | null, { store }: Raftarium): () => void {
  const { subject } = store.getState();
  const before = document.activeElement;
  const byKey = before?.matches(':focus-visible') === true;
  if (isInUse()) part?.focus({ preventScroll: true });
  return () => {
    if (!byKey) return;
    const { subject: now, tool } = store.getState();
    // A lesson that is still being fetched takes the focus when it appears.
    const next =
      lessonProgressOf(tool) === undefined
        ? document.querySelector('.transport .round:nth-child(2)')
        : (document.querySelector('.lesson-card .primary') ??
          document.querySelector('.lesson-card'));
    const to = now === null || now === subject ? before : next;
    if (to instanceof HTMLElement) to.focus();
  };
}
