import type { Playhead } from '../store/playback.js';
import { differOnlyInMotion, REDRAW_EVERY } from '../store/redraws.js';
import type { Raftarium } from '../store/store.js';
import { createAnimationLoop } from './animation-loop.js';

/** Draws moving parts at the playhead. Each function only writes to its own elements. */
export type Draw = (playhead: Playhead) => void;

export interface Frames {
  /**
   * Calls the function now and on every frame that changes something. While the run plays, `intervalMs` is the minimum
   * real time between two calls, unless the panels change. Returns a function that unsubscribes.
   */
  add(draw: Draw, every?: number): () => void;
}

/** Minimum time between changes of a legible number, in ms. They change together with the panels. */
export const READABLE = REDRAW_EVERY;

/** Minimum time between frames with reduced motion, in ms. */
const REDUCED_FRAME = 250;

/**
 * The page's only frame loop. While the run plays, it advances the run and draws. While the run is paused or the
 * page is hidden, it requests no frames, and draws once after each change of the state.
 */
export function startFrames(raftarium: Raftarium): Frames {
  const { store } = raftarium;
  const drawings = new Set<Drawing>();
  const reduced = window.matchMedia('(prefers-reduced-motion: reduce)');
  let shown = store.getState().moment;

  function frame(elapsedMs: number, now: number): void {
    raftarium.tick(elapsedMs, now);
    const { playing, moment } = store.getState();
    const at = raftarium.visible();
    const isNew = !playing || !differOnlyInMotion(shown, moment);
    shown = moment;
    const least = reduced.matches ? REDUCED_FRAME : 1;
    for (const drawing of drawings) {
      // Functions with the same interval share their frames, so the browser only computes one layout.
      const turn = Math.floor(now / Math.max(least, drawing.every));
      if (!isNew && (turn === drawing.turn || at === drawing.at)) continue;
      drawing.turn = turn;
      drawing.at = at;
      drawing.draw(at);
    }
  }

  const { request } = createAnimationLoop(() => store.getState().playing, frame);
  store.subscribe(request);
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) raftarium.pauseUnseen();
    else request();
  });
  request();

  return {
    add(draw, every = 0) {
      const at = raftarium.visible();
      const drawing = { draw, every, turn: -1, at };
      drawings.add(drawing);
      draw(at);
      return () => drawings.delete(drawing);
    },
  };
}

interface Drawing {
  readonly draw: Draw;
  readonly every: number;
  /** The number of the interval in which it was last called. */
  turn: number;
  /** The playhead that it drew last. */
  at: Playhead;
}

/** A text node for frequent updates. Only its data changes, so no nodes are created or removed. */
export function textIn(element: Element): Text {
  const text = document.createTextNode('');
  element.replaceChildren(text);
  return text;
}

/** Wraps a writer so that it only runs when its value has changed. */
export function whenChanged<Value>(write: (value: Value) => void): (value: Value) => void {
  let written: Value | undefined;
  return (value) => {
    if (value === written) return;
    written = value;
    write(value);
  };
}
