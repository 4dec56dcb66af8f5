import { isClockHeld } from '../store/playback/clock-hold.js';
import type { Playhead } from '../store/state/playhead.js';
import {
  differOnlyInAnimatedParts,
  REDRAW_INTERVAL_MS,
} from '../store/playback/redraw-throttle.js';
import type { Raftarium } from '../store/store.js';
import { createAnimationLoop } from './animation-loop.js';

/** Draws moving parts at the playhead. Each function only writes to its own elements. */
export type FrameCallback = (playhead: Playhead) => void;

export interface FrameLoop {
  /**
   * Calls `draw` now, and then on every frame in which something changes. During playback, calls are at least
   * `intervalMs` of real time apart, but a change in the panels always causes a call. Returns a function that
   * unsubscribes.
   */
  add(draw: FrameCallback, intervalMs?: number): () => void;
}

/**
 * The minimum time between updates of a displayed number, in ms, so that it stays readable. It matches the panels'
 * redraw interval.
 */
export const TEXT_UPDATE_INTERVAL_MS = REDRAW_INTERVAL_MS;

/** Minimum time between frames with reduced motion, in ms. */
const REDUCED_MOTION_FRAME_MS = 250;

/**
 * The page's only frame loop. While the run plays or a step is animated, it draws on every frame. Otherwise, it only
 * draws once after each change of the state.
 */
export function startFrameLoop(raftarium: Raftarium): FrameLoop {
  const { store } = raftarium;
  const subscribers = new Set<Subscriber>();
  const reducedMotion = window.matchMedia('(prefers-reduced-motion: reduce)');
  let drawnMoment = store.getState().moment;

  function onFrame(elapsedMs: number, now: number): void {
    raftarium.advanceStepAnimation(elapsedMs);
    raftarium.tick(elapsedMs, now);
    const { playing, moment } = store.getState();
    const playhead = raftarium.visiblePlayhead();
    const mustRedraw =
      !playing ||
      isClockHeld(raftarium.store.getState()) ||
      !differOnlyInAnimatedParts(drawnMoment, moment);
    drawnMoment = moment;
    const minIntervalMs = reducedMotion.matches ? REDUCED_MOTION_FRAME_MS : 1;
    for (const subscriber of subscribers) {
      // Align the calls to multiples of the interval. Callbacks with the same interval then run in the same frame, so
      // the browser computes only one layout.
      const slot = Math.floor(now / Math.max(minIntervalMs, subscriber.intervalMs));
      if (!mustRedraw && (slot === subscriber.slot || playhead === subscriber.playhead)) continue;
      subscriber.slot = slot;
      subscriber.playhead = playhead;
      subscriber.draw(playhead);
    }
  }

  const isMoving = () => store.getState().playing || store.getState().isAnimatingStep;
  const { request: requestFrame } = createAnimationLoop(isMoving, onFrame);
  raftarium.animateStepsWhile(() => !reducedMotion.matches && !document.hidden);
  raftarium.resumeForActionsWhile(() => !reducedMotion.matches);
  store.subscribe(requestFrame);
  document.addEventListener('visibilitychange', () => {
    raftarium.finishStepAnimation();
    if (document.hidden) raftarium.pauseWhileHidden();
    else requestFrame();
  });
  requestFrame();

  return {
    add(draw, intervalMs = 0) {
      const playhead = raftarium.visiblePlayhead();
      const subscriber = { draw, intervalMs, slot: -1, playhead };
      subscribers.add(subscriber);
      draw(playhead);
      return () => subscribers.delete(subscriber);
    },
  };
}

interface Subscriber {
  readonly draw: FrameCallback;
  readonly intervalMs: number;
  /** The number of the time interval in which `draw` was last called. */
  slot: number;
  /** The playhead that was last passed to `draw`. */
  playhead: Playhead;
}

/**
 * Sets an element's text cheaply, for frequent updates. It reuses the text node, unless a browser's translator has
 * replaced it.
 */
export function writeText(element: Element, text: string): void {
  const { firstChild, lastChild } = element;
  if (firstChild?.nodeType === Node.TEXT_NODE && firstChild === lastChild)
    firstChild.nodeValue = text;
  else element.textContent = text;
}

/** Wraps a writer so that it only runs when its value has changed. */
export function skipUnchangedWrites<Value>(write: (value: Value) => void): (value: Value) => void {
  let written: Value | undefined;
  return (value) => {
    if (value === written) return;
    written = value;
    write(value);
  };
}
