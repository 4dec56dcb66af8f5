import { useLayoutEffect, useRef, type RefObject } from 'react';
import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';

/** The parts of a step that appear after the learner has answered or acted. */
const NEW_TEXT =
  '.step > .answer-feedback, .key-points, .member-result, .seen, .inherited-answers, .headline-bar';

/** A headline that waits for the user, and so must be in view even if that hides the feedback. */
const URGENT_TEXT = '.headline-bar:not(.by-run, .by-broken)';

/** The room in px that is left around the text. */
const MARGIN_PX = 8;

/**
 * Returns a ref for the scrolling part of the reading column. A step starts at its top. If added text does not fit, the
 * column scrolls to it, but never past its first line, which the learner may still be reading.
 */
export function useFollowNewText(step: LessonStep | undefined): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const column = ref.current;
    if (column?.firstElementChild == null) return undefined;
    column.scrollTop = 0;
    const observer = new ResizeObserver(() => scrollToNewText(column));
    observer.observe(column.firstElementChild);
    return () => observer.disconnect();
  }, [step]);
  return ref;
}

function scrollToNewText(column: HTMLElement): void {
  const urgent = column.querySelector(URGENT_TEXT);
  // Scrolling would move the answers of an open question.
  if (urgent === null && column.querySelector('[data-open-question]') !== null) return;
  const parts = urgent === null ? [...column.querySelectorAll(NEW_TEXT)] : [urgent];
  const [first, last] = [parts[0], parts.at(-1)].map((part) => part?.getBoundingClientRect());
  if (first === undefined || last === undefined) return;
  const { top, bottom } = column.getBoundingClientRect();
  const distance = Math.min(last.bottom + MARGIN_PX - bottom, first.top - MARGIN_PX - top);
  if (distance > 0) column.scrollTop += distance;
}
