const FEEDBACK = '.step > .answer-feedback';

/** The verdict on each answer, and the step's result. They appear one after another while the step plays. */
const FEEDBACK_PARTS = `${FEEDBACK} > li, ${FEEDBACK} ~ .seen`;

/** The parts of a step that appear after the learner has answered or acted. */
const NEW_TEXT = `${FEEDBACK}, .key-points, .member-result, .seen, .inherited-answers, .headline-bar, .lesson-summary`;

/** A headline that waits for the user, and so must be in view even if that hides the feedback. */
const URGENT_TEXT = '.headline-bar:not(.by-run, .by-broken)';

const OPEN_FORM = '.lesson-summary details[open]';

/** The form for the result of an earlier version. It is above the question, and must stay in view while it is open. */
const OPEN_EARLIER_FORM = '.earlier-version details[open]';

/** The room in px that is left around the text. */
const MARGIN_PX = 8;

/**
 * A ref callback for the scrolling part of the reading column. If added text does not fit, the
 * column scrolls to it, but never past its first line, which the learner may still be reading. It
 * scrolls past the question only to reach the end of the feedback.
 */
export function followNewText(column: HTMLDivElement): () => void {
  let shown: readonly Element[] = [];
  let firstUnread: Element | undefined;
  const observer = new ResizeObserver(() => {
    const feedback = [...column.querySelectorAll(FEEDBACK_PARTS)];
    // The learner may have scrolled past the question to reach an option.
    if (feedback.length > 0 && shown.length === 0) column.scrollTop = 0;
    firstUnread =
      feedback.find((part) => !shown.includes(part)) ??
      feedback.find((part) => part === firstUnread);
    shown = feedback;
    scrollToNewText(column, firstUnread);
  });
  for (const content of column.children) observer.observe(content);
  return () => observer.disconnect();
}

function partsToRead(column: HTMLElement): readonly Element[] {
  const waiting =
    column.querySelector(OPEN_EARLIER_FORM) ??
    column.querySelector(URGENT_TEXT) ??
    column.querySelector('[data-open-question]')?.closest('.step');
  return waiting ? [waiting] : [...column.querySelectorAll(NEW_TEXT)];
}

function scrollToNewText(column: HTMLElement, firstUnread: Element | undefined): void {
  const parts = partsToRead(column);
  const isFeedback = parts[0]?.matches(FEEDBACK) === true;
  const [first, last, question, lastFeedback] = [
    (isFeedback && firstUnread) || parts[0],
    parts.at(-1),
    column.querySelector('.question'),
    [...column.querySelectorAll(FEEDBACK_PARTS)].at(-1),
  ].map((part) => part?.getBoundingClientRect());
  if (first === undefined || last === undefined) return;
  const { top, bottom } = column.getBoundingClientRect();
  const toTop = (box: DOMRect): number => box.top - MARGIN_PX - top;
  const toBottom = (box: DOMRect): number => box.bottom + MARGIN_PX - bottom;
  // If the feedback does not fit below the question, the feedback matters more.
  // So does an open form for handing in the result.
  const limit =
    question && lastFeedback && isFeedback && !column.querySelector(OPEN_FORM)
      ? Math.max(question.top - top, toBottom(lastFeedback))
      : Infinity;
  const distance = Math.min(toBottom(last), toTop(first), limit);
  if (distance > 0) column.scrollTop += distance;
}
