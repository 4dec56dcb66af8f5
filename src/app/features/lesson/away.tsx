import { useEffect } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { useAloud } from '../../ui/aloud.js';
import { unexplainedIn, useApp, useSlice } from '../../ui/app-context.js';
import { useCaption } from '../../diagrams/headline/use-caption.js';
import { progressIn } from './progress.js';
import { comeBack, takeStep } from './lesson-runner.js';
import { useLessonWords } from './words.js';

/** Shown after the learner left the lesson's run to try something. */
export function Away() {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const text = useAloud<HTMLParagraphElement>();
  const presenting = useSlice((state) => state.presenting);
  // Headlines mention terms, which a learner may not know yet.
  const isTold = useSlice((state) => {
    const hidden = unexplainedIn(state);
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
      <button type="button" className="primary" onClick={() => comeBack(raftarium)}>
        {words.comeBack} {presenting && <kbd aria-hidden="true">Esc</kbd>}
      </button>
      {isTold && <Caption />}
    </>
  );
}

/** The run's headline, for lessons that hide the page's own. */
function Caption() {
  const { title, why } = useCaption();
  return (
    <>
      <p className="seen">{title}</p>
      <p>{why}</p>
    </>
  );
}

/** Shown after the learner opened something else during a lesson. */
export function Left({ subject }: { readonly subject: Subject }) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="primary"
      onClick={() => takeStep(raftarium, subject, progressIn(subject).step)}
    >
      {words.comeBack}
    </button>
  );
}
