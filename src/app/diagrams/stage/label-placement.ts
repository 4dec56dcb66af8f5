import { range } from 'd3';
import {
  distanceToBox,
  boxesCollide,
  type Box,
  type Point,
  type NodeLabelBox,
} from './geometry.js';

/* All of these are in em. */
/** Gap between a ring and a label, between two labels, and at the edge. */
export const RING_LABEL_GAP_EM = 0.45;
const LABEL_GAP_EM = 0.5;
export const STAGE_MARGIN_EM = 0.4;
/** Space that a message takes on both sides of a link. */
const LANE_CLEARANCE_EM = 1.5;

type Room = Pick<Box, 'width' | 'height'>;

/** The size of the labels, and whether each needs a straight path to its disc for a client's arrow. */
interface LabelSpec {
  readonly labelSize: readonly [width: number, height: number];
  readonly hasArrow?: true;
}

/**
 * The best free place for each node's text, in order; an empty list if one cannot be found. The left half mirrors the
 * right.
 */
export function placeNodeLabels(
  ring: readonly Point[],
  room: Room,
  reach: number,
  spec: LabelSpec,
  outwards: readonly Point[],
): readonly NodeLabelBox[] {
  const middle = room.width / 2;
  const isFree = createIsFree(ring, room, reach);
  const labels = ring.map((): NodeLabelBox | null => null);
  for (const i of range(ring.length).toSorted((a, b) => ring[b]!.x - ring[a]!.x)) {
    const at = ring[i]!;
    const offsetX = at.x - middle;
    if (offsetX < -EPSILON) break;
    const isMiddle = offsetX < EPSILON;
    const taken = labels.flatMap((label) => label ?? []);
    const label = candidatesAround(at, outwards[i] as Point, reach, spec).find(
      (candidate) =>
        isFree(candidate, taken) && (isMiddle || candidate.x > middle + LABEL_GAP_EM / 2),
    );
    if (label === undefined) return [];
    labels[i] = label;
    if (isMiddle) continue;
    const other = ring.findIndex(
      ({ x, y }) => Math.hypot(x - middle + offsetX, y - at.y) < EPSILON,
    );
    labels[other] = mirrored(label, room.width);
  }
  return labels as readonly NodeLabelBox[];
}

const EPSILON = 0.001;

function mirrored(label: NodeLabelBox, width: number): NodeLabelBox {
  const anchor = ({ start: 'end', middle: 'middle', end: 'start' } as const)[label.anchor];
  return { ...label, x: width - label.x - label.width, anchor };
}

/** Places to try along each side of a node: 0 is its middle, and at 1 and -1 they pass its corners. */
const SIDE_OFFSETS = range(-1, 1.01, 0.2);
/** Largest offset from the middle at which an arrow still reaches the disc. */
const MAX_ARROW_OFFSET = 0.5;

/** Places around a node, starting in its direction from the middle of the ring. */
function candidatesAround(
  { x, y }: Point,
  outwards: Point,
  reach: number,
  { labelSize: [width, height], hasArrow }: LabelSpec,
): readonly NodeLabelBox[] {
  const away = {
    x: width / 2 + reach + RING_LABEL_GAP_EM,
    y: height / 2 + reach + RING_LABEL_GAP_EM,
  };
  const sides = [1, -1].flatMap((side) => [
    ...SIDE_OFFSETS.filter((at) => !hasArrow || Math.abs(at) <= MAX_ARROW_OFFSET).map((at) => ({
      x: side,
      y: at,
    })),
    ...(hasArrow ? [] : SIDE_OFFSETS.map((at) => ({ x: at, y: side }))),
  ]);
  const scoreOf = (to: Point) =>
    (to.x * outwards.x + to.y * outwards.y) / Math.hypot(to.x, to.y) - 0.1 * Math.abs(to.x * to.y);
  return sides
    .map((to) => ({ to, score: scoreOf(to) }))
    .toSorted((a, b) => b.score - a.score)
    .map(({ to }) => ({
      x: x + to.x * away.x - width / 2,
      y: y + to.y * away.y - height / 2,
      width,
      height,
      anchor: to.x > 0.5 ? 'start' : to.x < -0.5 ? 'end' : 'middle',
    }));
}

/** Checks if a place is within the box, and clear of rings, links and other places. */
function createIsFree(ring: readonly Point[], { width, height }: Room, reach: number) {
  const [left, right] = [Math.min(...ring.map(({ x }) => x)), Math.max(...ring.map(({ x }) => x))];
  const [top, bottom] = [Math.min(...ring.map(({ y }) => y)), Math.max(...ring.map(({ y }) => y))];
  // Links between neighbours enclose all others. Clockwise, the outside is on the left.
  const sides = ring.map((from, i) => {
    const to = ring[(i + 1) % ring.length]!;
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    return { from, out: { x: (to.y - from.y) / length, y: (from.x - to.x) / length } };
  });
  const isOutsideRing = (box: Box) =>
    box.x > right + LANE_CLEARANCE_EM ||
    box.x + box.width < left - LANE_CLEARANCE_EM ||
    box.y > bottom + LANE_CLEARANCE_EM ||
    box.y + box.height < top - LANE_CLEARANCE_EM ||
    sides.some(({ from, out }) => {
      const nearest = {
        x: (out.x > 0 ? box.x : box.x + box.width) - from.x,
        y: (out.y > 0 ? box.y : box.y + box.height) - from.y,
      };
      return nearest.x * out.x + nearest.y * out.y > LANE_CLEARANCE_EM;
    });
  return (label: NodeLabelBox, taken: readonly NodeLabelBox[]) =>
    label.x > STAGE_MARGIN_EM - EPSILON &&
    label.y > STAGE_MARGIN_EM - EPSILON &&
    label.x + label.width < width - STAGE_MARGIN_EM + EPSILON &&
    label.y + label.height < height - STAGE_MARGIN_EM + EPSILON &&
    ring.every((at) => distanceToBox(label, at) > reach + RING_LABEL_GAP_EM / 2) &&
    (ring.length === 1 || isOutsideRing(label)) &&
    !taken.some((other) => boxesCollide(label, other, LABEL_GAP_EM));
}
