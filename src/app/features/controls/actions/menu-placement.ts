import { cross, sum } from 'd3';
import type { Box } from '../../../diagrams/stage/geometry.js';

/** The gap between a menu and its anchor element or the window's edge, in px. */
const GAP = 8;

/** The maximum distance between a menu and its anchor element, in px. Further away, they would seem unrelated. */
const MAX_DISTANCE = 64;

interface Surroundings {
  /** The menu should stay inside this box. */
  readonly region: Box;
  /** The menu must stay inside this box. */
  readonly viewport: Box;
  /** The menu should not cover these. */
  readonly obstacles: readonly Box[];
  /**
   * Parts of the page to leave uncovered, most important first. If that is impossible, the last ones are covered first.
   */
  readonly keptFree: readonly Box[];
}

/** The place beside an element at which a menu of this size hides the least. */
export function placeMenuBeside(
  anchor: Box,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { region, viewport, obstacles, keptFree }: Surroundings,
): Box {
  const boxes = [anchor, ...keptFree];
  const isNear = (box: Box): boolean => distance(box, anchor) <= MAX_DISTANCE;
  const neighbours = obstacles.filter(isNear);
  // Candidate positions are centred on the anchor, aligned with one of its edges, or next to any of the boxes.
  const startsOn = (axis: 'x' | 'y', side: 'width' | 'height', length: number): number[] =>
    [
      ...[0.5, 0, 1].map((share) => anchor[axis] + share * (anchor[side] - length)),
      ...cross([GAP, 1], [...boxes, ...neighbours]).flatMap(([gap, box]) => [
        box[axis] - gap - length,
        box[axis] + box[side] + gap,
      ]),
    ].map((start) => Math.max(GAP, Math.min(start, viewport[side] - length - GAP)));
  let places = cross(startsOn('x', 'width', width), startsOn('y', 'height', height), (x, y) => ({
    x,
    y,
    width,
    height,
  }));
  const constraints = [isNear, ...boxes.map((box) => (place: Box) => overlap(place, box) === 0)];
  for (const constraint of constraints)
    if (places.some(constraint)) places = places.filter(constraint);
  // Hiding the element itself is worst, and hiding a neighbour is worse than leaving the region.
  const cost = (place: Box): number =>
    500 * overlap(place, anchor) +
    20 * sum(obstacles, (obstacle) => overlap(place, obstacle)) -
    overlap(place, region) +
    1200 * distance(place, anchor);
  return places.reduce((best, place) => (cost(place) < cost(best) - 1 ? place : best));
}

function distance(a: Box, b: Box): number {
  return Math.max(
    GAP,
    a.x - b.x - b.width,
    b.x - a.x - a.width,
    a.y - b.y - b.height,
    b.y - a.y - a.height,
  );
}

function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}
