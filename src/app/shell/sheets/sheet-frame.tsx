import { Suspense, useEffect, useRef } from 'react';
import { LoadProblemsBanner, LoadWarningsBanner } from '../../navigation/lazy.js';
import { BreakItSheet } from '../../features/explore/break-it/lazy.js';
import { ClusterSetupForm } from '../../features/controls/setup/lazy.js';
import { HelpSheet } from '../../features/panels/help/lazy.js';
import { LessonListSheet } from '../../features/course/lesson/lazy.js';
import { StudentResultsChecker } from '../../features/teacher-tools/marking/lazy.js';
import { LessonEditorSheet } from '../../features/teacher-tools/lesson-editor/lazy.js';
import { ConnectSheet } from '../../features/real-systems/live-cluster/lazy.js';
import {
  AssignmentSheet,
  ExerciseSheet,
  LogQuestionSheet,
} from '../../features/explore/log-questions/lazy.js';
import { ClassEditorSheet } from '../../features/teacher-tools/class-editor/lazy.js';
import { ScenarioGallery } from '../../features/explore/gallery/lazy.js';
import { lessonProgressOf, type SheetName } from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { mayTakeFocus } from '../../ui/is-embedded.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import './sheets.css';

const CONTENT_BY_SHEET: Readonly<Record<SheetName, () => Markup>> = {
  lessons: LessonListSheet,
  make: LessonEditorSheet,
  class: ClassEditorSheet,
  results: StudentResultsChecker,
  scenarios: ScenarioGallery,
  'break-it': BreakItSheet,
  connect: ConnectSheet,
  logs: LogQuestionSheet,
  assign: AssignmentSheet,
  exercise: ExerciseSheet,
  setup: ClusterSetupForm,
  help: HelpSheet,
};

export function SheetFrame({ sheet }: { readonly sheet: SheetName }) {
  const words = useWords().sheets;
  const { raftarium } = useApp();
  const section = useRef<HTMLElement>(null);
  useEffect(() => moveFocusIntoSheet(section.current, raftarium), [raftarium]);
  // The class editor has its own warning about storage, which offers the file.
  const hasProblems = useAppState(({ problems }) =>
    problems.some(({ kind }) => kind !== 'no-room' || sheet !== 'class'),
  );
  // Only the class editor stays open when it opens a file.
  const hasWarnings = useAppState(({ loadNotes }) => sheet === 'class' && loadNotes !== null);
  const Content = CONTENT_BY_SHEET[sheet];
  return (
    <section className="sheet scrolling" aria-label={words[sheet]} ref={section} tabIndex={-1}>
      {/* Show load errors here, because the sheet hides the headline, where they normally appear. */}
      <Suspense>{hasProblems && <LoadProblemsBanner />}</Suspense>
      <Suspense>{hasWarnings && <LoadWarningsBanner />}</Suspense>
      <Suspense>
        <Content />
      </Suspense>
    </section>
  );
}

/**
 * Focuses a newly opened sheet. The returned cleanup function restores the focus, or moves it to the lesson or scenario
 * that the sheet opened.
 */
function moveFocusIntoSheet(sheet: HTMLElement | null, { store }: Raftarium): () => void {
  const { runDescription } = store.getState();
  const previousFocus = document.activeElement;
  const wasKeyboardFocus = previousFocus?.matches(':focus-visible') === true;
  if (mayTakeFocus()) sheet?.focus({ preventScroll: true });
  return () => {
    if (!wasKeyboardFocus) return;
    const { runDescription: newDescription, tool } = store.getState();
    // A lesson moves the focus to its question or button when it appears, which may have happened already.
    const lessonStart =
      document.querySelector('.lesson-controls :focus, .lesson-card :focus') ??
      document.querySelector('.lesson-card');
    const next = lessonProgressOf(tool) ? lessonStart : document.querySelector('.transport .play');
    const target =
      newDescription === null || newDescription === runDescription ? previousFocus : next;
    if (target instanceof HTMLElement) target.focus();
  };
}
