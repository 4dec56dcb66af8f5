import { range } from 'd3';
import { distance, meet, type Box, type Point, type Seat } from './geometry.js';

/* All of these are in em. */
/** Gap between a ring and a label, between two labels, and at the edge. */
export const BESIDE = 0.45;
const BETWEEN = 0.5;
export const EDGE = 0.4;
/** Space that a message takes on both sides of a link. */
const LANE = 1.5;

type Room = Pick<Box, 'width' | 'height'>;

/** The size of the labels, and whether each needs a straight path to its disc for a client's arrow. */
interface Kind {
  readonly seat: readonly [width: number, height: number];
  readonly door?: true;
}

/**
 * The best free place for each node's text, in order; an empty list if one cannot be found. The left half mirrors the
 * right.
 */
export function seatsFor(
  ring: readonly Point[],
  room: Room,
  reach: number,
  kind: Kind,
  outwards: readonly Point[],
): readonly Seat[] {
  const middle = room.width / 2;
  const isFree = freeIn(ring, room, reach);
  const seats = ring.map((): Seat | null => null);
  for (const i of range(ring.length).toSorted((a, b) => ring[b]!.x - ring[a]!.x)) {
    const at = ring[i]!;
    const aside = at.x - middle;
    if (aside < -TINY) break;
    const isMiddle = aside < TINY;
    const taken = seats.flatMap((seat) => seat ?? []);
    const seat = seatsAround(at, outwards[i] as Point, reach, kind).find(
      (one) => isFree(one, taken) && (isMiddle || one.x > middle + BETWEEN / 2),
    );
    if (seat === undefined) return [];
    seats[i] = seat;
    if (isMiddle) continue;
    const other = ring.findIndex(({ x, y }) => Math.hypot(x - middle + aside, y - at.y) < TINY);
    seats[other] = mirrored(seat, room.width);
  }
  return seats as readonly Seat[];
}

const TINY = 0.001;

function mirrored(seat: Seat, width: number): Seat {
  const anchor = ({ start: 'end', middle: 'middle', end: 'start' } as const)[seat.anchor];
  return { ...seat, x: width - seat.x - seat.width, anchor };
}

/** Places to try along each side of a node: 0 is its middle, and at 1 and -1 they pass its corners. */
const ALONG = range(-1, 1.01, 0.2);
/** Largest offset from the middle at which an arrow still reaches the disc. */
const AT_DOOR = 0.5;

/** Places around a node, starting in its direction from the middle of the ring. */
function seatsAround(
  { x, y }: Point,
  outwards: Point,
  reach: number,
  { seat: [width, height], door }: Kind,
): readonly Seat[] {
  const away = { x: width / 2 + reach + BESIDE, y: height / 2 + reach + BESIDE };
  const sides = [1, -1].flatMap((side) => [
    ...ALONG.filter((at) => !door || Math.abs(at) <= AT_DOOR).map((at) => ({ x: side, y: at })),
    ...(door ? [] : ALONG.map((at) => ({ x: at, y: side }))),
  ]);
  const worthOf = (to: Point) =>
    (to.x * outwards.x + to.y * outwards.y) / Math.hypot(to.x, to.y) - 0.1 * Math.abs(to.x * to.y);
  return sides
    .map((to) => ({ to, worth: worthOf(to) }))
    .toSorted((a, b) => b.worth - a.worth)
    .map(({ to }) => ({
      x: x + to.x * away.x - width / 2,
      y: y + to.y * away.y - height / 2,
      width,
      height,
      anchor: to.x > 0.5 ? 'start' : to.x < -0.5 ? 'end' : 'middle',
    }));
}

/** Checks if a place is within the box, and clear of rings, links and other places. */
function freeIn(ring: readonly Point[], { width, height }: Room, reach: number) {
  const [left, right] = [Math.min(...ring.map(({ x }) => x)), Math.max(...ring.map(({ x }) => x))];
  const [top, bottom] = [Math.min(...ring.map(({ y }) => y)), Math.max(...ring.map(({ y }) => y))];
  // Links between neighbours enclose all others. Clockwise, the outside is on the left.
  const sides = ring.map((from, i) => {
    const to = ring[(i + 1) % ring.length]!;
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    return { from, out: { x: (to.y - from.y) / length, y: (from.x - to.x) / length } };
  });
  const isBeyond = (box: Box) =>
    box.x > right + LANE ||
    box.x + box.width < left - LANE ||
    box.y > bottom + LANE ||
    box.y + box.height < top - LANE ||
    sides.some(({ from, out }) => {
      const nearest = {
        x: (out.x > 0 ? box.x : box.x + box.width) - from.x,
        y: (out.y > 0 ? box.y : box.y + box.height) - from.y,
      };
      return nearest.x * out.x + nearest.y * out.y > LANE;
    });
  return (seat: Seat, taken: readonly Seat[]) =>
    seat.x > EDGE - TINY &&
    seat.y > EDGE - TINY &&
    seat.x + seat.width < width - EDGE + TINY &&
    seat.y + seat.height < height - EDGE + TINY &&
    ring.every((at) => distance(seat, at) > reach + BESIDE / 2) &&
    (ring.length === 1 || isBeyond(seat)) &&
    !taken.some((other) => meet(seat, other, BETWEEN));
}
