import { useLayoutEffect } from 'react';
import { mayTakeFocus } from '../../../ui/is-embedded.js';

/** Elements that have the focus only by default, or that can no longer be used. */
const IDLE_FOCUS = `body, main, .lesson-card, .lesson-card [aria-disabled='true']:not(.member-picks *, .goal-moves *)`;

/** Where the focus belongs, in order of preference. */
const FOCUS_TARGETS = [
  '.lesson-controls .primary',
  '.lesson-card [data-open-question]',
  '.goal-moves',
  '.lesson-controls .forward',
  '.lesson-card',
];

/** Focuses the lesson's open question or the button that continues it, unless the user has focused something else. */
export function useLessonFocus(): void {
  useLayoutEffect(() => {
    if (!mayTakeFocus() || !document.activeElement?.matches(IDLE_FOCUS)) return;
    const targets = FOCUS_TARGETS.map((selector) => document.querySelector<HTMLElement>(selector));
    targets.find((one) => one !== null)?.focus({ preventScroll: true });
  });
}
