import { useLayoutEffect, useRef } from 'react';
import { ActButtons } from '../actions/act-buttons.js';
import { unexplainedIn, useSlice } from '../../ui/app-context.js';
import { isInUse } from '../../ui/is-embedded.js';
import { Away, Left } from './away.js';
import { Header } from './header.js';
import { Step } from './step.js';
import { stepHere, type Here } from './lesson-runner.js';
import { useWording } from './words.js';
import '../../ui/kbd.css';
import './lesson.css';
import './unexplained.css';

/** The current step of a lesson, and the buttons to move through it. */
export function LessonCard() {
  const subject = useSlice((state) => state.subject);
  const here = useSlice(stepHere, sameStep);
  const say = useWording();
  const card = useFocusWithin();
  if (subject?.lesson === undefined) return null;
  const title = say(subject.title ?? '');
  return (
    <section
      className={`lesson-card ${subject.lesson.test ? 'test' : ''}`}
      aria-label={title}
      ref={card}
      tabIndex={-1}
    >
      {here === null ? (
        <Left subject={subject} />
      ) : (
        <>
          <Header here={here} subject={subject} title={title} />
          {here.phase === 'away' ? <Away /> : <Step here={here} subject={subject} />}
          <Trying />
        </>
      )}
    </section>
  );
}

/**
 * If the focus is nowhere else, it goes to the button to press next. With a question, or while the run continues, it
 * goes to the step itself, from which the space bar continues.
 */
function useFocusWithin() {
  const card = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (!isInUse()) return;
    const { activeElement } = document;
    if (activeElement?.matches('body, main') !== true && activeElement !== card.current) return;
    const next = card.current?.querySelector<HTMLElement>('.primary') ?? card.current;
    next?.focus({ preventScroll: true });
  });
  return card;
}

/** Compares only the parts of a step that are rendered. */
function sameStep(before: Here | null, now: Here | null): boolean {
  return (
    before?.taking === now?.taking && before?.phase === now?.phase && before?.lesson === now?.lesson
  );
}

/** Actions that a learner can try before the full list is available. */
const FIRST = ['crash', 'restart', 'cutOff'] as const;

function Trying() {
  const selection = useSlice((state) =>
    unexplainedIn(state).includes('acts') ? state.selection : null,
  );
  if (selection?.kind !== 'node') return null;
  return (
    <div className="trying">
      <b>{selection.id}</b> <ActButtons on={selection} only={FIRST} />
    </div>
  );
}
