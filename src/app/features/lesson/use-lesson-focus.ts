import { useLayoutEffect } from 'react';
import { mayTakeFocus } from '../../ui/is-embedded.js';

/**
 * If the focus is nowhere else, it goes to the button to press next. With a question, or while the run continues, it
 * goes to the step itself, from which the space bar continues.
 */
export function useLessonFocus(): void {
  useLayoutEffect(() => {
    if (!mayTakeFocus() || !document.activeElement?.matches('body, main, .lesson-card')) return;
    const next =
      document.querySelector<HTMLElement>('.lesson-controls .primary') ??
      document.querySelector<HTMLElement>('.lesson-card');
    next?.focus({ preventScroll: true });
  });
}
