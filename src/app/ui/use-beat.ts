import { useCallback, useLayoutEffect, useRef, useSyncExternalStore, type RefObject } from 'react';
import type { Beat } from '../../teaching/marks/mark-types.js';
import { visibleBeat } from '../store/playback/beats.js';
import { useApp, useAppState } from './app-context.js';
import { skipUnchanged } from './frame-loop.js';

export const useBeat = (): Beat | null => useAppState(visibleBeat);

/**
 * Returns a ref for an element that the highlight animation moves while `isMoving`, along with its descendants of class
 * `phase`. Each element is updated only during its own part of the animation.
 */
export function useBeatMotion<E extends HTMLElement | SVGElement>(
  isMoving: boolean,
): RefObject<E | null> {
  const { frames, raftarium } = useApp();
  const ref = useRef<E>(null);
  // Runs after every render, because an element can appear later than its component.
  useLayoutEffect(() => {
    const root = ref.current;
    const hasFinished = raftarium.visiblePlayhead().beatProgress === undefined;
    if (!isMoving || root === null || hasFinished) return undefined;
    const elements = [root, ...root.querySelectorAll<E>('.phase')].filter((one) =>
      one.matches('.phase'),
    );
    const writers = elements.map(createPhaseWriter);
    const stop = frames.add(({ beatProgress = 1 }) => {
      for (const write of writers) write(beatProgress);
    });
    return () => {
      stop();
      for (const { style } of elements) style.removeProperty('--progress');
    };
  });
  return ref;
}

function createPhaseWriter(element: HTMLElement | SVGElement): (beatProgress: number) => void {
  const style = getComputedStyle(element);
  const from = Number(style.getPropertyValue('--from') || 0);
  const to = Number(style.getPropertyValue('--to') || 1);
  const write = skipUnchanged((value: string) => element.style.setProperty('--progress', value));
  return (progress) => write(Math.min(1, Math.max(0, (progress - from) / (to - from))).toFixed(3));
}

/** Returns true while the highlight animation is running. */
export function useIsBeatRunning(): boolean {
  const { frames, raftarium } = useApp();
  const subscribe = useCallback((onChange: () => void) => frames.add(onChange), [frames]);
  const isRunning = () => raftarium.visiblePlayhead().beatProgress !== undefined;
  // Render again when the store's highlight changes, so that a new animation is not first drawn as finished.
  useAppState(({ beat }) => beat);
  return useSyncExternalStore(subscribe, isRunning, isRunning);
}
