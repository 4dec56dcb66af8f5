import type { Window } from '../../store/state.js';
import type { Size } from '../../ui/use-size.js';
import type { LaneLayout } from '../../diagrams/space-time/layout.js';
import type { Story } from './story.js';

/** Positions in the chart of one run. All lengths are in px. */
export interface ChartLayout extends LaneLayout, Size {
  readonly em: number;
  readonly pitch: number;
  readonly window: Window;
  readonly x: (time: number) => number;
  /** The centres of the rows for cut links and for client calls; null if the row is left out. */
  readonly cuts: number | null;
  readonly calls: number | null;
}

const NAMES = 3.2;
const CUTS = 1.15;
const CALLS = 2;
const PITCH = { least: 0.95, most: 3.6 };

export const LETTER = 0.49;

/** If space is short, the row for cut links is left out first, then the one for client calls. */
export function chartIn(
  story: Story,
  { from, to }: { readonly from: number; readonly to: number },
  { width, height }: Size,
  em: number,
): ChartLayout {
  const ids = story.last.world.servers.map(({ id }) => id);
  const spare = height / em - ids.length * PITCH.least;
  const calls = story.calls.length > 0 && spare >= CALLS ? CALLS : 0;
  const cuts = story.cuts.length > 0 && spare - calls >= CUTS ? CUTS : 0;
  const pitch = Math.min(PITCH.most * em, (height - (cuts + calls) * em) / ids.length);
  const thick = Math.min(1.15 * em, 0.6 * pitch);
  const top = cuts * em + Math.min(0.75 * em, pitch / 2);
  const pace = (width - (NAMES + 0.5) * em) / (to - from);
  return {
    width,
    height,
    em,
    ids,
    pitch,
    middles: ids.map((_, i) => top + i * pitch),
    thick,
    thin: 0.35 * thick,
    fuse: 0,
    window: [from, to],
    x: (time) => NAMES * em + (Math.max(from, Math.min(to, time)) - from) * pace,
    cuts: cuts === 0 ? null : (cuts * em) / 2,
    calls: calls === 0 ? null : (cuts + 0.5) * em + ids.length * pitch,
  };
}
