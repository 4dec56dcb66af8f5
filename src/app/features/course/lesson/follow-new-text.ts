const FEEDBACK = '.step > .answer-feedback';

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
 * column scrolls to it, but never past its first line, which the learner may still be reading, or
 * past the question that it answers.
 */
export function followNewText(column: HTMLDivElement): () => void {
  let hadFeedback = false;
  const observer = new ResizeObserver(() => {
    const hasFeedback = column.querySelector(FEEDBACK) !== null;
    // The learner may have scrolled past the question to reach an option.
    if (hasFeedback && !hadFeedback) column.scrollTop = 0;
    hadFeedback = hasFeedback;
    scrollToNewText(column);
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

function scrollToNewText(column: HTMLElement): void {
  const parts = partsToRead(column);
  const [first, last] = [parts[0], parts.at(-1)].map((part) => part?.getBoundingClientRect());
  if (first === undefined || last === undefined) return;
  const { top, bottom } = column.getBoundingClientRect();
  const toTop = (box: DOMRect): number => box.top - MARGIN_PX - top;
  const toBottom = (box: DOMRect): number => box.bottom + MARGIN_PX - bottom;
  const [question, verdict] = ['.question', `${FEEDBACK} > li`].map((selector) =>
    column.querySelector(selector)?.getBoundingClientRect(),
  );
  // If a question is so long that the verdict does not fit below it, the verdict matters more.
  // So does an open form for handing in the result.
  const limit =
    question && verdict && parts[0]?.matches(FEEDBACK) && !column.querySelector(OPEN_FORM)
      ? Math.max(question.top - top, toBottom(verdict))
      : Infinity;
  const distance = Math.min(toBottom(last), toTop(first), limit);
  if (distance > 0) column.scrollTop += distance;
}
