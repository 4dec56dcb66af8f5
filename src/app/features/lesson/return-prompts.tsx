import { useEffect } from 'react';
import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import { useAnnouncedRef } from '../../ui/use-announced-ref.js';
import { partsHiddenByLesson, useApp, useAppState } from '../../ui/app-context.js';
import { useHeadlineContent } from '../../diagrams/headline/use-headline-content.js';
import { loadLessonProgress } from './progress-storage.js';
import { returnToLessonRun, openLessonStep } from './lesson-runner.js';
import { useLessonWords } from './words.js';

/** Shown after the learner left the lesson's run to try something. */
export function LessonDetourPrompt() {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const text = useAnnouncedRef<HTMLParagraphElement>();
  const presenting = useAppState((state) => state.presenting);
  // Headlines mention terms, which a learner may not know yet.
  const showsCaption = useAppState((state) => {
    const hidden = partsHiddenByLesson(state);
    return hidden.includes('details') && (presenting || !hidden.includes('terms'));
  });
  useEffect(() => {
    // A lecturer steps through the detour instead.
    if (!presenting) raftarium.play();
  }, [presenting, raftarium]);
  return (
    <>
      <p className="away" ref={text}>
        {words.away}
      </p>
      <button type="button" className="primary" onClick={() => returnToLessonRun(raftarium)}>
        {words.comeBack} {presenting && <kbd aria-hidden="true">Esc</kbd>}
      </button>
      {showsCaption && <RunHeadline />}
    </>
  );
}

/** The run's headline, for lessons that hide the page's own. */
function RunHeadline() {
  const { title, why } = useHeadlineContent();
  return (
    <>
      <p className="seen">{title}</p>
      <p>{why}</p>
    </>
  );
}

/** Shown after the learner opened something else during a lesson. */
export function ResumeLessonButton({ subject }: { readonly subject: RunSubject }) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="primary"
      onClick={() => openLessonStep(raftarium, subject, loadLessonProgress(subject).step)}
    >
      {words.comeBack}
    </button>
  );
}
