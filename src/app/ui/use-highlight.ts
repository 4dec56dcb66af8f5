import { useCallback, useLayoutEffect, useRef, useSyncExternalStore, type RefObject } from 'react';
import type { Highlight } from '../../teaching/annotations/annotation-types.js';
import { visibleHighlight } from '../store/playback/visible-highlight.js';
import { useApp, useAppState } from './app-context.js';
import { skipUnchangedWrites } from './frame-loop.js';

export const useHighlight = (): Highlight | null => useAppState(visibleHighlight);

/**
 * Returns a ref for an element that the highlight animation moves while `isMoving`, along with its descendants of class
 * `phase`. Each element is updated only during its own part of the animation.
 */
export function useHighlightAnimation<E extends HTMLElement | SVGElement>(
  isMoving: boolean,
): RefObject<E | null> {
  const { frames, raftarium } = useApp();
  const ref = useRef<E>(null);
  // Runs after every render, because an element can appear later than its component.
  useLayoutEffect(() => {
    const root = ref.current;
    const hasFinished = raftarium.visiblePlayhead().highlightProgress === undefined;
    if (!isMoving || root === null || hasFinished) return undefined;
    const elements = [root, ...root.querySelectorAll<E>('.phase')].filter((one) =>
      one.matches('.phase'),
    );
    const writers = elements.map(createPhaseWriter);
    const stop = frames.add(({ highlightProgress = 1 }) => {
      for (const write of writers) write(highlightProgress);
    });
    return () => {
      stop();
      for (const { style } of elements) style.removeProperty('--progress');
    };
  });
  return ref;
}

function createPhaseWriter(element: HTMLElement | SVGElement): (highlightProgress: number) => void {
  const style = getComputedStyle(element);
  const from = Number(style.getPropertyValue('--from') || 0);
  const to = Number(style.getPropertyValue('--to') || 1);
  const write = skipUnchangedWrites((value: string) =>
    element.style.setProperty('--progress', value),
  );
  return (progress) => write(Math.min(1, Math.max(0, (progress - from) / (to - from))).toFixed(3));
}

/** Returns true while the highlight animation is running. */
export function useIsPausedForAnimation(): boolean {
  const { frames, raftarium } = useApp();
  const subscribe = useCallback((onChange: () => void) => frames.add(onChange), [frames]);
  const isRunning = () => raftarium.visiblePlayhead().highlightProgress !== undefined;
  // Render again when the store's highlight changes, so that a new animation is not first drawn as finished.
  useAppState(({ highlight }) => highlight);
  return useSyncExternalStore(subscribe, isRunning, isRunning);
}
