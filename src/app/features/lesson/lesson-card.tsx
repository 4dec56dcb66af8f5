import { useLayoutEffect, useRef } from 'react';
import { ActionButtons } from '../actions/action-buttons.js';
import { partsHiddenByLesson, useAppState } from '../../ui/app-context.js';
import { mayTakeFocus } from '../../ui/is-embedded.js';
import { LessonDetourPrompt, ResumeLessonButton } from './return-prompts.js';
import { LessonHeader } from './lesson-header.js';
import { LessonStepContent } from './lesson-step.js';
import { activeLessonStep, type ActiveLessonStep } from './lesson-runner.js';
import { useLocalizer } from './words.js';
import '../../ui/kbd.css';
import './lesson.css';
import './hidden-parts.css';

/** The current step of a lesson, and the buttons to move through it. */
export function LessonCard() {
  const subject = useAppState((state) => state.subject);
  const current = useAppState(activeLessonStep, looksSame);
  const localize = useLocalizer();
  const card = useAutoFocusRef();
  if (subject?.lesson === undefined) return null;
  const title = localize(subject.title ?? '');
  return (
    <section
      className={`lesson-card ${subject.lesson.test ? 'test' : ''}`}
      aria-label={title}
      ref={card}
      tabIndex={-1}
    >
      {current === null ? (
        <ResumeLessonButton subject={subject} />
      ) : (
        <>
          <LessonHeader current={current} subject={subject} title={title} />
          {current.phase === 'away' ? (
            <LessonDetourPrompt />
          ) : (
            <LessonStepContent current={current} subject={subject} />
          )}
          <BeginnerActions />
        </>
      )}
    </section>
  );
}

/**
 * If the focus is nowhere else, it goes to the button to press next. With a question, or while the run continues, it
 * goes to the step itself, from which the space bar continues.
 */
function useAutoFocusRef() {
  const card = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (!mayTakeFocus()) return;
    const { activeElement } = document;
    if (activeElement?.matches('body, main') !== true && activeElement !== card.current) return;
    const next = card.current?.querySelector<HTMLElement>('.primary') ?? card.current;
    next?.focus({ preventScroll: true });
  });
  return card;
}

/** Compares only the parts of a step that are rendered. */
function looksSame(before: ActiveLessonStep | null, now: ActiveLessonStep | null): boolean {
  return (
    before?.taking === now?.taking && before?.phase === now?.phase && before?.lesson === now?.lesson
  );
}

/** Actions that a learner can try before the full list is available. */
const BEGINNER_ACTIONS = ['crash', 'restart', 'cutOff'] as const;

function BeginnerActions() {
  const selection = useAppState((state) =>
    partsHiddenByLesson(state).includes('acts') ? state.selection : null,
  );
  if (selection?.kind !== 'node') return null;
  return (
    <div className="trying">
      <b>{selection.id}</b> <ActionButtons selection={selection} only={BEGINNER_ACTIONS} />
    </div>
  );
}
