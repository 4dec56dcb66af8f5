import type { Window } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { spanOf } from './layout.js';

/** Minimum length of the visible part, in ms. */
const CLOSEST = 40;

/** The visible part of the timeline: the user's choice, or the whole run with room to grow. */
export function windowOf(chosen: Window | null, end: number): Window {
  return chosen ?? [0, spanOf(end)];
}

/**
 * Changes the length of the visible part by a factor. `around`, a time in ms, stays in place; by default, that is
 * the playhead.
 */
export function zoom(raftarium: Raftarium, factor: number, around?: number): void {
  const { end, window } = seen(raftarium);
  const [from, to] = window;
  const whole = spanOf(end);
  const width = Math.max(CLOSEST, (to - from) * factor);
  if (width >= whole) {
    raftarium.look(null);
    return;
  }
  const fixed = Math.max(from, Math.min(to, around ?? raftarium.playhead().time));
  const start = fixed - ((fixed - from) / (to - from)) * width;
  raftarium.look(within(start, width, whole));
}

/** Moves the visible part by a fraction of its length. */
export function pan(raftarium: Raftarium, share: number): void {
  const { end, window } = seen(raftarium);
  const width = window[1] - window[0];
  if (width >= spanOf(end)) return;
  raftarium.look(within(window[0] + share * width, width, spanOf(end)));
}

/** Moves the window so that it contains a time, if it does not yet. Runs never begin before 0. */
export function windowAround(window: Window, time: number): Window {
  const [from, to] = window;
  const width = to - from;
  if (time >= from && time <= to) return window;
  const start = Math.max(0, time - (time > to ? 0.1 : 0.5) * width);
  return [start, start + width];
}

/** The end of the visible branch so far, in ms. */
export function endOf(raftarium: Raftarium): number {
  return Math.max(raftarium.playhead().time, raftarium.branch().tip.world.time);
}

function seen(raftarium: Raftarium): { readonly end: number; readonly window: Window } {
  const end = endOf(raftarium);
  return { end, window: windowOf(raftarium.store.getState().window, end) };
}

function within(start: number, width: number, whole: number): Window {
  const from = Math.max(0, Math.min(start, whole - width));
  return [from, from + width];
}
