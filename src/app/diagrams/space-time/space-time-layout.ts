import type { NodeId } from '../../../core/raft/node.js';
import type { ElectionTimerSpan } from '../../../teaching/explain/space-time-data.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import type { Size } from '../../ui/use-element-size.js';
import type { RunAxis } from '../../../core/history/run-axis.js';

/** The positions of the lanes. All lengths are in px, from the upper left corner of the picture beside the names. */
export interface SpaceTimeLayout {
  readonly em: number;
  readonly width: number;
  readonly height: number;
  /** Width of the names, to the left of the picture. */
  readonly namesWidth: number;
  /** True if there is room for “term 3” beside a name, instead of “t3”. */
  readonly hasWideNames: boolean;
  readonly ids: readonly NodeId[];
  /** The centre line of each lane, in the order of `ids`. In a partition, that may not be from top to bottom. */
  readonly middles: readonly number[];
  readonly pitch: number;
  /** The height of the bars in each lane for clients' requests, and the bottom of those lanes, which come first. */
  readonly clientMiddles: readonly number[];
  readonly clientsBottom: number;
  /** Thickness of a leader's lane; a follower's lane has `thin`. */
  readonly thick: number;
  readonly thin: number;
  /** Height of a full election timer below its lane. */
  readonly timerHeight: number;
  /**
   * The scale of event markers, where 1 suits text of 14 px. `hasGlyphs` is true if message glyphs would be legible.
   */
  readonly scale: number;
  readonly hasGlyphs: boolean;
  /** Top of the numbers on the time axis. */
  readonly axisTop: number;
  /** The time that a slow message takes, in ms. The picture spans several times as much. */
  readonly latencyMs?: number;
  /** The length of the axis before the playhead that must be in view. */
  readonly pastMs?: number;
  /** The fraction of the visible part that lies before the playhead. */
  readonly pastFraction?: number;
}

/* All of these are in em. */
const NAME_WIDTHS_EM = { wide: 7.4, narrow: 4.8 };
/** Minimum width of the picture for wide names. */
const WIDE_LAYOUT_EM = 43;
const AXIS_HEIGHT_EM = 2;
const CLIENT_LANE_EM = 1.65;
/** The lanes of clients take at most this fraction of the height. */
const MAX_CLIENTS_FRACTION = 0.3;
/** Maximum distance between lanes. More would only add empty space. */
const MAX_PITCH_EM = 10.7;
const MAX_LANE_THICKNESS_EM = 1.15;
const MAX_TIMER_HEIGHT_EM = 2.7;
/** If the lanes are closer than this, messages have no glyphs. */
const MIN_GLYPH_PITCH_EM = 2.6;
/** The scale of event markers, relative to a large diagram. */
const MARKER_SCALE = 0.78;
/** Space above the first lane, as a fraction of the height at most. */
const MAX_TOP_FRACTION = 0.12;
/** Space below the last lane, as a fraction of the distance between lanes. */
const BOTTOM_MARGIN_FRACTION = 0.4;

/** Lays out the lanes for clients that fit, and a lane for each node. The size, in px, includes the names. */
export function layOutSpaceTime(
  ids: readonly NodeId[],
  { width, height }: Size,
  em: number,
  clientLanes = 0,
): SpaceTimeLayout {
  const px = (length: number) => length * em;
  const hasWideNames = width >= px(WIDE_LAYOUT_EM);
  const namesWidth = px(hasWideNames ? NAME_WIDTHS_EM.wide : NAME_WIDTHS_EM.narrow);
  const axisTop = height - px(AXIS_HEIGHT_EM);
  const margin = Math.min(px(Math.min(3.1, 1.3 + 6.4 / ids.length)), MAX_TOP_FRACTION * height);
  const clientCount = Math.min(
    clientLanes,
    Math.floor((MAX_CLIENTS_FRACTION * height) / px(CLIENT_LANE_EM)),
  );
  const clientsBottom = clientCount * px(CLIENT_LANE_EM);
  const top = ids.length === 1 ? (clientsBottom + axisTop) / 2 : clientsBottom + margin;
  const pitch = Math.max(
    px(0.57),
    Math.min(px(MAX_PITCH_EM), (axisTop - top) / (ids.length - 1 + BOTTOM_MARGIN_FRACTION)),
  );
  const thick = Math.max(px(0.36), Math.min(px(MAX_LANE_THICKNESS_EM), pitch * 0.26));
  return {
    em,
    width: Math.max(1, width - namesWidth),
    height,
    namesWidth,
    hasWideNames,
    ids,
    middles: ids.map((_, i) => top + i * pitch),
    pitch,
    clientMiddles: Array.from({ length: clientCount }, (_, i) =>
      px((i + 1) * CLIENT_LANE_EM - 0.3),
    ),
    clientsBottom,
    thick,
    thin: Math.max(px(0.21), thick * 0.4),
    timerHeight: Math.min(px(MAX_TIMER_HEIGHT_EM), pitch * BOTTOM_MARGIN_FRACTION - thick / 2),
    scale: (MARKER_SCALE * Math.min(em, pitch / MIN_GLYPH_PITCH_EM)) / 14,
    hasGlyphs: pitch >= px(MIN_GLYPH_PITCH_EM),
    axisTop,
  };
}

/** The part of the layout that the lanes themselves need. */
export type LaneLayout = Pick<
  SpaceTimeLayout,
  'ids' | 'middles' | 'thick' | 'thin' | 'timerHeight'
>;

/** The middle of a node's lane, or null for a client. */
export function nodeLaneY(
  { ids, middles }: Pick<SpaceTimeLayout, 'ids' | 'middles'>,
  id: NodeId,
): number | null {
  return middles[ids.indexOf(id)] ?? null;
}

export function pixelsPerMs({ width }: SpaceTimeLayout, [from, to]: TimeWindow): number {
  return width / (to - from);
}

/** A timer of this many ms or more fills the space below its lane. */
const FULL_HEIGHT_TIMER_MS = 300;

/** Shows the remaining time of an election timer. It hangs from `top`, in px, and ends at a position on the axis. */
export interface TimerWedgeShape {
  readonly top: number;
  readonly to: number;
  /** Its height in px at a position. It stays the same while the clock stands still. */
  readonly heightAt: (position: number) => number;
}

/** The wedge of a timer up to a given position, or null if there is none. */
export function timerWedgeShape(
  timer: ElectionTimerSpan,
  layout: LaneLayout,
  end: number,
  axis: RunAxis,
): TimerWedgeShape | null {
  const { node, from, deadline } = timer;
  const to = Math.min(timer.to, axis.positionOf(deadline), end);
  const middle = nodeLaneY(layout, node);
  if (middle === null || to <= from) return null;
  return {
    top: middle + layout.thin / 2 + 1,
    to,
    heightAt: (position) =>
      (layout.timerHeight * Math.min(FULL_HEIGHT_TIMER_MS, deadline - axis.pointAt(position).at)) /
      FULL_HEIGHT_TIMER_MS,
  };
}
