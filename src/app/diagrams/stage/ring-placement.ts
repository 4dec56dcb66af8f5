import { range } from 'd3';
import type { Box, LabelDetailLevel, Point, NodeLabelBox } from './geometry.js';
import { RING_LABEL_GAP_EM, STAGE_MARGIN_EM, placeNodeLabels } from './label-placement.js';

/** All lengths here are in em, so the same places work on a phone, on a projector and in a zoomed window. */
export interface RingLayout {
  readonly level: LabelDetailLevel | null;
  readonly disc: number;
  /** In the order of the nodes, clockwise from the top. */
  readonly positions: readonly RingPosition[];
}

export interface RingPosition extends Point {
  readonly labelBox: NodeLabelBox | null;
}

type Room = Pick<Box, 'width' | 'height'>;

/** One level of detail, with the space that it needs. */
export interface RingLayoutOption {
  /** The content of the labels, and their width and height. */
  readonly level: LabelDetailLevel | null;
  readonly labelSize: readonly [width: number, height: number];
  /** True if a client's line leads from the label to the disc beside it. */
  readonly hasArrow?: true;
  /** Minimum radius of a disc. */
  readonly disc: number;
  /** Minimum space between two rings, for the messages. */
  readonly minGap: number;
}

const NO_LABEL = [0, 0] as const;

/** In order of preference, the most detailed first. */
export const RING_LAYOUT_OPTIONS: readonly RingLayoutOption[] = [
  {
    level: { names: true, client: 'all', ballots: 5 },
    labelSize: [11, 5.6],
    hasArrow: true,
    disc: 2.6,
    minGap: 5,
  },
  {
    level: { names: false, client: 'all', ballots: 5 },
    labelSize: [9.6, 4.4],
    disc: 2.2,
    minGap: 3.4,
  },
  {
    level: { names: false, client: 'short', ballots: 3 },
    labelSize: [6.5, 4.3],
    disc: 1.95,
    minGap: 3,
  },
  {
    level: { names: false, client: 'command', ballots: 0 },
    labelSize: [5.8, 3.4],
    disc: 1.6,
    minGap: 2.4,
  },
  {
    level: { names: false, client: 'mark', ballots: 0 },
    labelSize: [5.4, 1.35],
    disc: 1.35,
    minGap: 1.5,
  },
  { level: null, labelSize: NO_LABEL, disc: 1.2, minGap: 1.2 },
  { level: null, labelSize: NO_LABEL, disc: 1, minGap: 0.3 },
];

/** Radius of a ring with its stroke, for a disc with radius 1. */
export const OUTER_RADIUS_RATIO = 1.43;
/** Maximum ratio of width to height and of height to width for half a ring. */
const [MAX_WIDTH_RATIO, MAX_HEIGHT_RATIO] = [1.2, 2.2];
/** Disc sizes are tried in these steps, from large to small. More nodes need smaller discs. */
const DISC_STEP_EM = 0.2;
const maxDiscRadius = (nodes: number) => (nodes <= 3 ? 3.5 : nodes <= 5 ? 3 : 2.4);

const layoutCache = new Map<string, RingLayout>();

/**
 * Places for a number of nodes in a given space. The nodes stand on a convex ring, with messages inside and a label for
 * each node outside. The result has the most detailed labels that fit, and is always the same for the same input.
 */
export function placeNodesOnRing(nodes: number, width: number, height: number): RingLayout {
  const key = `${nodes} in ${width} × ${height}`;
  const layout = layoutCache.get(key) ?? searchLayout(nodes, { width, height });
  layoutCache.set(key, layout);
  return layout;
}

function searchLayout(nodes: number, room: Room): RingLayout {
  for (const option of RING_LAYOUT_OPTIONS) {
    let best: RingLayout | null = null;
    let bestScore = -Infinity;
    for (const disc of range(maxDiscRadius(nodes), option.disc - DISC_STEP_EM / 2, -DISC_STEP_EM)) {
      for (const ring of candidateRings(nodes, room, disc, option)) {
        const gap = Math.min(minPairDistance(ring) - 2 * disc * OUTER_RADIUS_RATIO, 10);
        const score = 4 * disc + gap;
        if (gap < option.minGap || score <= bestScore) continue;
        const labels =
          option.level &&
          placeNodeLabels(ring, room, disc * OUTER_RADIUS_RATIO, option, directions(nodes));
        if (labels?.length === 0) continue;
        const positions = ring.map((at, i) => ({ ...at, labelBox: labels?.[i] ?? null }));
        best = { level: option.level, disc, positions };
        bestScore = score;
      }
    }
    if (best !== null) return best;
  }
  return fallbackLayout(nodes, room);
}

/** For a space without room for labels: the nodes, as large as possible. */
function fallbackLayout(nodes: number, { width, height }: Room): RingLayout {
  const disc = Math.min(width, height) / (nodes + 3);
  const [ring = []] = candidateRings(nodes, { width, height }, disc, RING_LAYOUT_OPTIONS.at(-1)!);
  return { level: null, disc, positions: ring.map((at) => ({ ...at, labelBox: null })) };
}

/** Directions from the middle of the ring, clockwise. Two nodes are placed side by side. */
function directions(nodes: number): readonly Point[] {
  const first = nodes === 2 ? -Math.PI : -Math.PI / 2;
  return range(nodes).map((i) => {
    const angle = first + (2 * Math.PI * i) / nodes;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/** Rings that leave space around them: for no labels, for labels at the corners, and for full labels. */
function candidateRings(
  nodes: number,
  { width, height }: Room,
  disc: number,
  { labelSize: [labelWidth, labelHeight] }: RingLayoutOption,
): readonly (readonly Point[])[] {
  const rim = disc * OUTER_RADIUS_RATIO + STAGE_MARGIN_EM;
  const insets = (labelSize: number) =>
    labelSize === 0
      ? [rim]
      : [rim, Math.max(rim, labelSize / 2 + rim / 2), rim + RING_LABEL_GAP_EM + labelSize];
  const towards = directions(nodes);
  const right = Math.max(...towards.map(({ x }) => x));
  const heights = towards.map(({ y }) => y);
  const [top, bottom] = [Math.min(...heights), Math.max(...heights)];
  const isRow = bottom - top < EPSILON;
  const upAndDown = cartesianProduct(insets(labelHeight), insets(labelHeight));
  return cartesianProduct(insets(labelWidth), upAndDown).flatMap(([sideInset, [above, below]]) => {
    const free = { x: width / 2 - sideInset, y: height - above - below };
    if (free.x < 0 || free.y < 0) return [];
    const rx = isRow ? free.x : Math.min(free.x, free.y * MAX_WIDTH_RATIO);
    const ringHeight = isRow ? 0 : Math.min(free.y, rx * MAX_HEIGHT_RATIO);
    const y = above + (free.y - ringHeight) / 2;
    return [
      towards.map((to) => ({
        x: width / 2 + (to.x / Math.max(right, EPSILON)) * rx,
        y: y + ((to.y - top) / Math.max(bottom - top, EPSILON)) * ringHeight,
      })),
    ];
  });
}

const EPSILON = 1e-6;

/** The smallest distance between the centres of two nodes. */
export function minPairDistance(ring: readonly Point[]): number {
  const gaps = ring.flatMap((a, i) =>
    ring.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
  );
  return Math.min(Infinity, ...gaps);
}

function cartesianProduct<A, B>(some: readonly A[], others: readonly B[]): (readonly [A, B])[] {
  return some.flatMap((a) => others.map((b) => [a, b] as const));
}
