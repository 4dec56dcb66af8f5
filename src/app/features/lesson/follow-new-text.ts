/** The parts of a step that appear after the learner has answered or acted. */
const NEW_TEXT =
  '.step > .answer-feedback, .key-points, .member-result, .seen, .inherited-answers, .headline-bar, .lesson-summary';

/** A headline that waits for the user, and so must be in view even if that hides the feedback. */
const URGENT_TEXT = '.headline-bar:not(.by-run, .by-broken)';

/** The room in px that is left around the text. */
const MARGIN_PX = 8;

/**
 * A ref callback for the scrolling part of the reading column. If added text does not fit, the
 * column scrolls to it, but never past its first line, which the learner may still be reading.
 */
export function followNewText(column: HTMLDivElement): () => void {
  const observer = new ResizeObserver(() => scrollToNewText(column));
  for (const content of column.children) observer.observe(content);
  return () => observer.disconnect();
}

function partsToRead(column: HTMLElement): readonly Element[] {
  const waiting =
    column.querySelector(URGENT_TEXT) ??
    column.querySelector('[data-open-question]')?.closest('.step');
  return waiting ? [waiting] : [...column.querySelectorAll(NEW_TEXT)];
}

function scrollToNewText(column: HTMLElement): void {
  const parts = partsToRead(column);
  const [first, last] = [parts[0], parts.at(-1)].map((part) => part?.getBoundingClientRect());
  if (first === undefined || last === undefined) return;
  const { top, bottom } = column.getBoundingClientRect();
  const distance = Math.min(last.bottom + MARGIN_PX - bottom, first.top - MARGIN_PX - top);
  if (distance > 0) column.scrollTop += distance;
}
