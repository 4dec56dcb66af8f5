import type { Window } from '../../store/state.js';
import type { Layout } from './layout.js';

/** Em per ms. At this scale, a message of 10 to 25 ms is legible. */
const READABLE = 0.314;
/** Minimum and maximum length of the visible part, in ms. */
const SPAN = [110, 300] as const;
/** The fraction of the visible part that lies before the playhead. */
const BEFORE = 0.81;
/** While the run plays, the picture is drawn for steps of this many ms and moved in between. */
const STEP = 20;
/** The picture extends this many ms beyond its edges, so it can be moved that far. */
export const BEYOND = 40;

/** The part of the run around the playhead, in ms, unless the user zoomed in. */
export function windowAt(time: number, { width, em }: Pick<Layout, 'width' | 'em'>): Window {
  const [least, most] = SPAN;
  const span = Math.round(Math.max(least, Math.min(most, width / (READABLE * em))));
  const from = Math.max(0, time - Math.round(span * BEFORE));
  return [from, from + span];
}

/** The time for which the picture is drawn, in whole ms. */
export function stepOf(time: number, playing: boolean): number {
  return playing ? Math.floor(time / STEP) * STEP : Math.floor(time);
}

/** The visible part with its margins, in whole ms. */
export function drawnWindow([from, to]: Window): Window {
  return [Math.max(0, Math.floor(from) - BEYOND), Math.ceil(to) + BEYOND];
}
