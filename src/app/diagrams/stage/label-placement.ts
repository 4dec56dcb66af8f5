import { cross, pairs, range } from 'd3';
import {
  boxesCollide,
  distanceToBox,
  type Box,
  type NodeLabelBox,
  type Point,
  type Size,
} from './geometry.js';

/* All lengths here are in em. */
/** Free space at the stage's edge, which text needs only at its sides, and between a ring and its label. */
export const STAGE_MARGIN_EM = 0.55;
export const RING_LABEL_GAP_EM = 0.45;
const LABEL_GAP_EM = 0.15;
/** Space that a message takes on both sides of a link. */
const LANE_CLEARANCE_EM = 1.1;
const EPSILON = 0.001;

/** A role above "heartbeat in 100 ms". In the narrow label, the number has a line of its own. */
export const WIDE_LABEL_EM: Size = { width: 9.1, height: 2.5 };
export const NARROW_LABEL_EM: Size = { width: 5.5, height: 3.1 };

/** Room for a client, in order of preference. The taller ones have a second line. */
const CLIENT_BOX_SIZES_EM: readonly Size[] = cross(
  [2.9, 1.75],
  [WIDE_LABEL_EM.width, 7.4, NARROW_LABEL_EM.width],
  (height, width) => ({ width, height }),
);

/** A label is level with its server if it can be, and else this many radii higher or lower. */
const LABEL_SHIFTS = range(-0.6, 0.61, 0.1).toSorted((a, b) => Math.abs(a) - Math.abs(b));

/** On a flat ring, a label moves outwards to clear the links. */
const LABEL_OFFSETS_EM = [0, 0.6, 1.2, 1.8];

/** The servers of a stage, each within a circle with the radius `reach`. */
export interface RingOfServers {
  readonly room: Size;
  readonly tabs: Box;
  readonly points: readonly Point[];
  readonly reach: number;
}

/** Checks that a box is clear of the edge, the tabs, the servers, their links and the boxes that are taken. */
export function createIsBoxFree({
  room,
  tabs,
  points,
  reach,
}: RingOfServers): (box: Box, taken: readonly Box[]) => boolean {
  // Links between neighbours enclose all others.
  const linkPoints = cross(
    pairs([...points, ...points.slice(0, 1)]),
    range(0, 1, 0.05),
    ([a, b], t) => ({ x: a.x + t * (b.x - a.x), y: a.y + t * (b.y - a.y) }),
  );
  const margin = STAGE_MARGIN_EM - EPSILON;
  return (box, taken) =>
    Math.min(box.x, room.width - box.x - box.width) > margin &&
    Math.min(box.y, room.height - box.y - box.height) >= 0 &&
    !boxesCollide(box, tabs) &&
    !taken.some((other) => boxesCollide(box, other, LABEL_GAP_EM - EPSILON)) &&
    points.every((at) => distanceToBox(box, at) > reach + LABEL_GAP_EM) &&
    linkPoints.every((at) => distanceToBox(box, at) > LANE_CLEARANCE_EM);
}

/** A box to the left or the right of a server. */
function boxBeside(at: Point, side: -1 | 1, y: number, size: Size, reach: number): NodeLabelBox {
  const near = at.x + side * (reach + RING_LABEL_GAP_EM);
  return side === 1
    ? { ...size, x: near, y, anchor: 'start' }
    : { ...size, x: near - size.width, y, anchor: 'end' };
}

/** The side of the ring that a server is on; 0 at its top or bottom. */
function sideOf({ x }: Point, { width }: Size): -1 | 0 | 1 {
  if (Math.abs(x - width / 2) < EPSILON) return 0;
  return x > width / 2 ? 1 : -1;
}

/**
 * The place of each server's role and countdown: on its outer side, or else below it. Null for a server that has none.
 * Labels that are shown one at a time may share their space.
 */
export function placeNodeLabels(
  ring: RingOfServers,
  size: Size,
  areAllShown: boolean,
): readonly (NodeLabelBox | null)[] {
  const { room, points, reach } = ring;
  const isFree = createIsBoxFree(ring);
  const taken: Box[] = [];
  const lowest = Math.max(...points.map(({ y }) => y));
  return points.map((at) => {
    const side = sideOf(at, room);
    // At the top and the bottom of the ring, half of the stage's width is free.
    const own = side === 0 ? WIDE_LABEL_EM : size;
    const heights = LABEL_SHIFTS.map((shift) => at.y + shift * reach - own.height / 2);
    const candidates = cross(LABEL_OFFSETS_EM, heights, (offset, y) =>
      boxBeside(at, side === 0 ? 1 : side, y, own, reach + offset),
    );
    if (at.y > lowest - EPSILON) {
      const y = at.y + reach + 2 * LABEL_GAP_EM;
      candidates.push({ ...own, x: at.x - own.width / 2, y, anchor: 'middle' });
    }
    const label = candidates.find((box) => isFree(box, taken)) ?? null;
    if (label !== null && areAllShown) taken.push(label);
    return label;
  });
}

/** The largest free place for each server's client: next to its label, or else next to its ring. */
export function placeClientBoxes(
  ring: RingOfServers,
  labels: readonly (NodeLabelBox | null)[],
): readonly (NodeLabelBox | undefined)[] {
  const { room, points, reach } = ring;
  const isFree = createIsBoxFree(ring);
  const taken: Box[] = labels.filter((label) => label !== null);
  function candidatesFor(at: Point, label: NodeLabelBox, size: Size): readonly NodeLabelBox[] {
    const side = sideOf(at, room);
    if (label.anchor === 'middle') {
      const y = at.y - reach - 2 * LABEL_GAP_EM - size.height;
      return [
        side === 1
          ? { ...size, x: room.width - STAGE_MARGIN_EM - size.width, y, anchor: 'start' }
          : { ...size, x: STAGE_MARGIN_EM, y, anchor: 'end' },
      ];
    }
    const nextToLabel = [
      label.y - 2 * LABEL_GAP_EM - size.height,
      label.y + label.height + LABEL_GAP_EM,
    ].map((y) => boxBeside(at, side === 0 ? 1 : side, y, size, reach));
    if (side !== 0) return nextToLabel;
    const opposite = [at.y - size.height / 2, label.y, ring.tabs.height].map((y) =>
      boxBeside(at, -1, y, size, reach),
    );
    return [...opposite.filter(({ y }) => Math.abs(y - at.y) < reach), ...nextToLabel];
  }
  // The top server has the most choices, so it comes last.
  return points
    .toReversed()
    .map((at, i) => {
      const label = labels.at(-1 - i);
      const found = CLIENT_BOX_SIZES_EM.flatMap((size) =>
        label ? candidatesFor(at, label, size) : [],
      ).find((box) => isFree(box, taken));
      if (found !== undefined) taken.push(found);
      return found;
    })
    .toReversed();
}
