import type { NodeId } from '../../../core/raft/node.js';
import type { TimerStretch } from '../../../teaching/explain/traffic.js';
import type { Window } from '../../store/state.js';
import type { Size } from '../../ui/use-size.js';

/** The positions of the lanes. All lengths are in px, from the upper left corner of the picture beside the names. */
export interface Layout {
  readonly em: number;
  readonly width: number;
  readonly height: number;
  /** Width of the names, to the left of the picture. */
  readonly names: number;
  readonly ids: readonly NodeId[];
  /** The centre line of each lane. */
  readonly middles: readonly number[];
  readonly pitch: number;
  /** Thickness of a leader's lane; a follower's lane has `thin`. */
  readonly thick: number;
  readonly thin: number;
  /** Height of a full election timer below its lane. */
  readonly fuse: number;
  /** Scale of marks and glyphs, where 1 suits text of 14 px; and whether the letters in glyphs are legible. */
  readonly scale: number;
  readonly hasGlyphs: boolean;
  /** Top of the numbers on the time axis. */
  readonly axis: number;
}

/* All of these are in em. */
const NAMES = { wide: 6.6, narrow: 4.3 };
/** Minimum width of the picture for wide names. */
const WIDE = 43;
const AXIS = 2.2;
/** Maximum distance between lanes. More would only add empty space. */
const MOST_PITCH = 10.7;
const FULL_THICK = 1.15;
const FULL_FUSE = 2.7;
/** Scale of messages, compared with a large diagram. If the lanes are closer than this, messages have no glyphs. */
export const SMALL = 0.78;
const LEAST_PITCH = 2.6;
/** Space below the last lane, as a fraction of the distance between lanes. */
const BELOW = 0.4;

/** Lays out a lane for each node. The size, in px, includes the names. */
export function layOut(ids: readonly NodeId[], { width, height }: Size, em: number): Layout {
  const px = (sizes: number) => sizes * em;
  const names = px(width < px(WIDE) ? NAMES.narrow : NAMES.wide);
  const axis = height - px(AXIS);
  const top = ids.length === 1 ? axis / 2 : px(Math.min(3.1, 1.3 + 6.4 / ids.length));
  const pitch = Math.max(
    px(0.57),
    Math.min(px(MOST_PITCH), (axis - top) / (ids.length - 1 + BELOW)),
  );
  const thick = Math.max(px(0.36), Math.min(px(FULL_THICK), pitch * 0.26));
  return {
    em,
    width: Math.max(1, width - names),
    height,
    names,
    ids,
    middles: ids.map((_, i) => top + i * pitch),
    pitch,
    thick,
    thin: Math.max(px(0.21), thick * 0.4),
    fuse: Math.min(px(FULL_FUSE), pitch * BELOW - thick / 2),
    scale: (SMALL * Math.min(em, pitch / LEAST_PITCH)) / 14,
    hasGlyphs: pitch >= px(LEAST_PITCH),
    axis,
  };
}

/** The part of the layout that the lanes themselves need. */
export type LaneLayout = Pick<Layout, 'ids' | 'middles' | 'thick' | 'thin' | 'fuse'>;

/** The middle of a node's lane, or null for a client, which has none. */
export function middleOf(
  { ids, middles }: Pick<Layout, 'ids' | 'middles'>,
  id: NodeId,
): number | null {
  return middles[ids.indexOf(id)] ?? null;
}

export function paceOf({ width }: Layout, [from, to]: Window): number {
  return width / (to - from);
}

/** A timer of this many ms or more fills the space below its lane. */
const LONGEST = 300;

/** Shows the remaining time of an election timer. It hangs from `top`, in px, and ends at a time in ms. */
export interface Fuse {
  readonly top: number;
  readonly to: number;
  /** Its height in px at a given time. */
  readonly high: (time: number) => number;
}

/** The wedge of a timer up to a given time, or null if there is none. */
export function fuseOf(timer: TimerStretch, layout: LaneLayout, end: number): Fuse | null {
  const { node, from, deadline } = timer;
  const to = Math.min(timer.to, deadline, end);
  const middle = middleOf(layout, node);
  if (middle === null || to <= from) return null;
  return {
    top: middle + layout.thin / 2 + 1,
    to,
    high: (time) => (layout.fuse * Math.min(LONGEST, deadline - time)) / LONGEST,
  };
}
