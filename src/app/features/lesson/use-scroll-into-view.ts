import { useEffect, useRef } from 'react';
import { mayTakeFocus } from '../../ui/is-embedded.js';
import type { ActiveLessonStep } from './lesson-runner.js';

/** True once the step shows more than at its start: feedback on an answer, or its conclusion. */
export const stepShowsFeedback = ({ taking, phase }: ActiveLessonStep) =>
  phase === 'over' || taking.said[taking.step] !== undefined;

/** Scrolls the element into view after each render while `shouldScroll` is true. */
export function useScrollIntoViewRef<Target extends HTMLElement>(shouldScroll: boolean) {
  const element = useRef<Target>(null);
  useEffect(() => {
    if (!shouldScroll || !mayTakeFocus()) return;
    element.current?.scrollIntoView({ block: 'nearest' });
  });
  return element;
}
