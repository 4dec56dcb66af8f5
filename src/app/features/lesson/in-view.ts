import { useEffect, useRef } from 'react';
import { isInUse } from '../../ui/is-embedded.js';
import type { Here } from './lesson-runner.js';

/** True once the step shows more than at its start: feedback on an answer, or its conclusion. */
export const hasGrown = ({ taking, phase }: Here) =>
  phase === 'over' || taking.said[taking.step] !== undefined;

/** Scrolls the element into view after each render while `shouldScroll` is true. */
export function useInView<Kind extends HTMLElement>(isNew: boolean) {
  const element = useRef<Kind>(null);
  useEffect(() => {
    if (!isNew || !isInUse()) return;
    element.current?.scrollIntoView({ block: 'nearest' });
  });
  return element;
}
