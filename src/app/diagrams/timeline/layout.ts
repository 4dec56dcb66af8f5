import type { Size } from '../../ui/use-size.js';

/** Converts times in ms to positions in px, and back. */
export interface TimeScale {
  (time: number): number;
  invert(x: number): number;
}

/** Minimum length of the timeline, in ms. */
const SHORTEST = 1000;

/** The end of the timeline. It grows in steps of a quarter, so the picture rarely shifts. */
export function spanOf(time: number): number {
  let span = SHORTEST;
  while (time > span * 0.97) span *= 1.25;
  return Math.ceil(span / 100) * 100;
}

/** The scale for a time window in ms, drawn from `left` in px. */
export function scaleFor(
  [from, to]: readonly [number, number],
  left: number,
  width: number,
): TimeScale {
  const perMs = Math.max(1, width - 14 - left) / (to - from || 1);
  const scale = (time: number) => left + (time - from) * perMs;
  return Object.assign(scale, { invert: (x: number) => from + (x - left) / perMs });
}

/** The rows of the timeline from top to bottom, in px. A row without space has height 0. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The start of time, to the right of the lane names if there is room for them. */
  readonly left: number;
  readonly hasNames: boolean;
  readonly text: number;
  readonly band: number;
  /** The top of the first lane, and the distance between lanes. */
  readonly lanes: number;
  readonly pitch: number;
  /** Number and height of the other branches, below the lanes. */
  readonly courses: number;
  readonly course: number;
  readonly marks: number;
}

/* All of these are in em. */
const BAND = 1.35;
const MARKS = 1.1;
const GAP = 0.15;
/** Minimum and maximum distance between lanes, and the minimum distance for names. */
const PITCH = { least: 0.24, most: 0.9, named: 0.72 };
/** Height of another branch as a line only, and with its name. */
const COURSE = { least: 0.3, named: 0.95 };
const MOST_COURSES = 2;

/**
 * Lays out the timeline in a box, in px. If space is short, the lanes shrink first, then the marks go; the terms
 * stay.
 */
export function layOut(
  { width, height }: Size,
  textSize: number,
  nodes: number,
  branches: number,
): Layout {
  const px = (sizes: number) => sizes * textSize;
  const h = height / textSize;
  const marks = h >= BAND + MARKS ? MARKS : 0;
  const room = h - BAND - marks - 2 * GAP;
  const hasLanes = room >= nodes * PITCH.least;
  const courses = hasLanes ? Math.min(MOST_COURSES, branches) : 0;
  const free = (room - nodes * PITCH.least) / courses;
  const course = free >= COURSE.named ? COURSE.named : free >= COURSE.least ? COURSE.least : 0;
  const pitch = hasLanes ? Math.min(PITCH.most, (room - courses * course) / nodes) : 0;
  const hasNames = pitch >= PITCH.named;
  return {
    width,
    height,
    left: hasNames ? px(2) : 9,
    hasNames,
    text: Math.max(12, px(0.865)),
    band: px(hasLanes ? BAND : h - marks),
    lanes: px(BAND + GAP),
    pitch: px(pitch),
    courses: course > 0 ? courses : 0,
    course: px(course),
    marks: px(marks),
  };
}

/** The middle of a lane in px, by its position from 0. */
export function middleOf({ lanes, pitch }: Layout, position: number): number {
  return lanes + (position + 0.5) * pitch;
}

/**
 * Positions items of equal width so that none overlap or pass the end. Each stays as close to its own place as the
 * items before it allow. Places are in px, from left to right.
 */
export function spread(places: readonly number[], width: number, end: number): readonly number[] {
  let free = -Infinity;
  return places
    .map((place) => {
      const at = Math.max(place, free);
      free = at + width;
      return at;
    })
    .map((at, i) => Math.min(at, end - width * (places.length - i - 0.5)));
}
