import { useLayoutEffect } from 'react';
import { mayTakeFocus } from '../../ui/is-embedded.js';

/**
 * Focuses the lesson's primary button, unless the user has focused something else. During a question or playback, it
 * focuses the step's card instead, where Space continues the lesson.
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
