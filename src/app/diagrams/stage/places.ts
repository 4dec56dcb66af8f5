import { range } from 'd3';
import type { Box, Level, Point, Seat } from './geometry.js';
import { BESIDE, EDGE, seatsFor } from './label-placement.js';

/** All lengths here are in em, so the same places work on a phone, on a projector and in a zoomed window. */
export interface Places {
  readonly level: Level | null;
  readonly disc: number;
  /** In the order of the nodes, clockwise from the top. */
  readonly places: readonly Place[];
}

export interface Place extends Point {
  readonly seat: Seat | null;
}

type Room = Pick<Box, 'width' | 'height'>;

/** One level of detail, with the space that it needs. */
export interface Look {
  /** The content of the labels, and their width and height. */
  readonly level: Level | null;
  readonly seat: readonly [width: number, height: number];
  /** True if a client's line leads from the label to the disc beside it. */
  readonly door?: true;
  /** Minimum radius of a disc. */
  readonly disc: number;
  /** Minimum space between two rings, for the messages. */
  readonly apart: number;
}

const NONE = [0, 0] as const;

/** In order of preference, the most detailed first. */
export const LOOKS: readonly Look[] = [
  {
    level: { names: true, client: 'all', ballots: 5 },
    seat: [11, 5.6],
    door: true,
    disc: 2.6,
    apart: 5,
  },
  { level: { names: false, client: 'all', ballots: 5 }, seat: [9.6, 4.4], disc: 2.2, apart: 3.4 },
  { level: { names: false, client: 'short', ballots: 3 }, seat: [6.5, 4.3], disc: 1.95, apart: 3 },
  {
    level: { names: false, client: 'command', ballots: 0 },
    seat: [5.8, 3.4],
    disc: 1.6,
    apart: 2.4,
  },
  {
    level: { names: false, client: 'mark', ballots: 0 },
    seat: [5.4, 1.35],
    disc: 1.35,
    apart: 1.5,
  },
  { level: null, seat: NONE, disc: 1.2, apart: 1.2 },
  { level: null, seat: NONE, disc: 1, apart: 0.3 },
];

/** Radius of a ring with its stroke, for a disc with radius 1. */
export const REACH = 1.43;
/** Maximum ratio of width to height and of height to width for half a ring. */
const [WIDEST, HIGHEST] = [1.2, 2.2];
/** Disc sizes are tried in these steps, from large to small. More nodes need smaller discs. */
const STEP = 0.2;
const largest = (nodes: number) => (nodes <= 3 ? 3.5 : nodes <= 5 ? 3 : 2.4);

const known = new Map<string, Places>();

/**
 * Places for a number of nodes in a given space. The nodes stand on a convex ring, with messages inside and a label for
 * each node outside. The result has the most detailed labels that fit, and is always the same for the same input.
 */
export function placesIn(nodes: number, width: number, height: number): Places {
  const name = `${nodes} in ${width} × ${height}`;
  const places = known.get(name) ?? search(nodes, { width, height });
  known.set(name, places);
  return places;
}

function search(nodes: number, room: Room): Places {
  for (const look of LOOKS) {
    let best: Places | null = null;
    let most = -Infinity;
    for (const disc of range(largest(nodes), look.disc - STEP / 2, -STEP)) {
      for (const ring of ringsIn(nodes, room, disc, look)) {
        const free = Math.min(apart(ring) - 2 * disc * REACH, 10);
        const worth = 4 * disc + free;
        if (free < look.apart || worth <= most) continue;
        const seats = look.level && seatsFor(ring, room, disc * REACH, look, directions(nodes));
        if (seats?.length === 0) continue;
        const places = ring.map((at, i) => ({ ...at, seat: seats?.[i] ?? null }));
        best = { level: look.level, disc, places };
        most = worth;
      }
    }
    if (best !== null) return best;
  }
  return squeezed(nodes, room);
}

/** For a space without room for labels: the nodes, as large as possible. */
function squeezed(nodes: number, { width, height }: Room): Places {
  const disc = Math.min(width, height) / (nodes + 3);
  const [ring = []] = ringsIn(nodes, { width, height }, disc, LOOKS.at(-1)!);
  return { level: null, disc, places: ring.map((at) => ({ ...at, seat: null })) };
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
function ringsIn(
  nodes: number,
  { width, height }: Room,
  disc: number,
  { seat: [seatWidth, seatHeight] }: Look,
): readonly (readonly Point[])[] {
  const rim = disc * REACH + EDGE;
  const insets = (seat: number) =>
    seat === 0 ? [rim] : [rim, Math.max(rim, seat / 2 + rim / 2), rim + BESIDE + seat];
  const towards = directions(nodes);
  const right = Math.max(...towards.map(({ x }) => x));
  const heights = towards.map(({ y }) => y);
  const [top, bottom] = [Math.min(...heights), Math.max(...heights)];
  const isRow = bottom - top < TINY;
  const upAndDown = cross(insets(seatHeight), insets(seatHeight));
  return cross(insets(seatWidth), upAndDown).flatMap(([aside, [above, below]]) => {
    const free = { x: width / 2 - aside, y: height - above - below };
    if (free.x < 0 || free.y < 0) return [];
    const rx = isRow ? free.x : Math.min(free.x, free.y * WIDEST);
    const high = isRow ? 0 : Math.min(free.y, rx * HIGHEST);
    const y = above + (free.y - high) / 2;
    return [
      towards.map((to) => ({
        x: width / 2 + (to.x / Math.max(right, TINY)) * rx,
        y: y + ((to.y - top) / Math.max(bottom - top, TINY)) * high,
      })),
    ];
  });
}

const TINY = 1e-6;

/** The smallest distance between the centres of two nodes. */
export function apart(ring: readonly Point[]): number {
  const gaps = ring.flatMap((a, i) =>
    ring.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
  );
  return Math.min(Infinity, ...gaps);
}

function cross<A, B>(some: readonly A[], others: readonly B[]): (readonly [A, B])[] {
  return some.flatMap((a) => others.map((b) => [a, b] as const));
}
