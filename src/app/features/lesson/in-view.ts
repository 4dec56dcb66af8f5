import { useEffect, useRef } from 'react';
import { isInUse } from '../../ui/is-embedded.js';
import type { Here } from './lesson-runner.js';

/** True if the step has grown since it began. */
export const hasGrown = ({ taking, phase }: Here) =>
  phase === 'over' || taking.said[taking.step] !== undefined;

/** Scrolls the new part of a step into view if space is short. A new step is shown from its start. */
export function useInView<Kind extends HTMLElement>(isNew: boolean) {
  const element = useRef<Kind>(null);
  useEffect(() => {
    if (!isNew || !isInUse()) return;
    element.current?.scrollIntoView({ block: 'nearest' });
  });
  return element;
}
