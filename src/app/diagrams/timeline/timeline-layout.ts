import type { Size } from '../../ui/use-element-size.js';

/** Converts times in ms to positions in px, and back. */
export interface TimeScale {
  (time: number): number;
  invert(x: number): number;
}

/** Minimum length of the timeline, in ms. */
const MIN_LENGTH_MS = 1000;

/** The end of the timeline. It grows in steps of a quarter, so the picture rarely shifts. */
export function timelineLengthFor(time: number): number {
  let span = MIN_LENGTH_MS;
  while (time > span * 0.97) span *= 1.25;
  return Math.ceil(span / 100) * 100;
}

/** The scale for a time window in ms, drawn from `left` in px. */
export function createTimeScale(
  [from, to]: readonly [number, number],
  left: number,
  width: number,
): TimeScale {
  const perMs = Math.max(1, width - 14 - left) / (to - from || 1);
  const scale = (time: number) => left + (time - from) * perMs;
  return Object.assign(scale, { invert: (x: number) => from + (x - left) / perMs });
}

/** The rows of the timeline from top to bottom, in px. A row without space has height 0. */
export interface TimelineLayout {
  readonly width: number;
  readonly height: number;
  /** The start of time, to the right of the lane names if there is room for them. */
  readonly left: number;
  readonly hasNames: boolean;
  readonly fontSize: number;
  readonly bandHeight: number;
  /** The top of the first lane, and the distance between lanes. */
  readonly lanesTop: number;
  readonly pitch: number;
  /** Number and height of the other branches, below the lanes. */
  readonly branchRows: number;
  readonly branchRowHeight: number;
  readonly marksHeight: number;
}

/* All of these are in em. */
const TERM_BAND_EM = 1.35;
const MARK_ROW_EM = 1.1;
const ROW_GAP_EM = 0.15;
/** Minimum and maximum distance between lanes, and the minimum distance for names. */
const LANE_PITCH_EM = { min: 0.24, max: 0.9, named: 0.72 };
/** Height of another branch as a line only, and with its name. */
const BRANCH_ROW_EM = { min: 0.3, named: 0.95 };
const MAX_BRANCH_ROWS = 2;

/**
 * Lays out the timeline in a box, in px. If space is short, the lanes shrink first, then the marks go; the terms
 * stay.
 */
export function layOutTimeline(
  { width, height }: Size,
  textSize: number,
  nodes: number,
  branches: number,
): TimelineLayout {
  const px = (em: number) => em * textSize;
  const h = height / textSize;
  const marks = h >= TERM_BAND_EM + MARK_ROW_EM ? MARK_ROW_EM : 0;
  const room = h - TERM_BAND_EM - marks - 2 * ROW_GAP_EM;
  const hasLanes = room >= nodes * LANE_PITCH_EM.min;
  const branchRows = hasLanes ? Math.min(MAX_BRANCH_ROWS, branches) : 0;
  const free = (room - nodes * LANE_PITCH_EM.min) / branchRows;
  const branchRowHeight =
    free >= BRANCH_ROW_EM.named
      ? BRANCH_ROW_EM.named
      : free >= BRANCH_ROW_EM.min
        ? BRANCH_ROW_EM.min
        : 0;
  const pitch = hasLanes
    ? Math.min(LANE_PITCH_EM.max, (room - branchRows * branchRowHeight) / nodes)
    : 0;
  const hasNames = pitch >= LANE_PITCH_EM.named;
  return {
    width,
    height,
    left: hasNames ? px(2) : 9,
    hasNames,
    fontSize: Math.max(12, px(0.865)),
    bandHeight: px(hasLanes ? TERM_BAND_EM : h - marks),
    lanesTop: px(TERM_BAND_EM + ROW_GAP_EM),
    pitch: px(pitch),
    branchRows: branchRowHeight > 0 ? branchRows : 0,
    branchRowHeight: px(branchRowHeight),
    marksHeight: px(marks),
  };
}

/** The middle of a lane in px, by its position from 0. */
export function timelineLaneY({ lanesTop, pitch }: TimelineLayout, position: number): number {
  return lanesTop + (position + 0.5) * pitch;
}

/**
 * Positions items of equal width so that none overlap or pass the end. Each stays as close to its own place as the
 * items before it allow. Places are in px, from left to right.
 */
export function spreadWithoutOverlap(
  positions: readonly number[],
  width: number,
  end: number,
): readonly number[] {
  let free = -Infinity;
  return positions
    .map((wanted) => {
      const at = Math.max(wanted, free);
      free = at + width;
      return at;
    })
    .map((at, i) => Math.min(at, end - width * (positions.length - i - 0.5)));
}
