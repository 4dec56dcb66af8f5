import { greatest, range } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import { ringOf, type Geometry, type Point, type Spot } from '../../diagrams/stage/geometry.js';
import { direction, pointOn, type Lane } from '../../diagrams/stage/lanes.js';

/** The corners of a wall. */
export type Wall = readonly Point[];

/** The minimum distance from all nodes, and how far a wall extends beyond the ring of links. */
const CLEAR = 0.8;
const BEYOND = 1.2;
/** Positions to try for the control point: 0 is a straight wall, and 1 is the centre of the ring. */
const BENDS = range(0, 2, 0.1);
const PIECES = 16;

/**
 * Each wall cuts off a sequence of neighbours in the same group: it runs from the middle of the link before them to the
 * middle of the link after them. The group with the most such sequences, or else the largest one, needs no walls of its
 * own.
 */
export function wallsOf(
  groups: readonly (readonly NodeId[])[],
  geometry: Geometry,
): readonly Wall[] {
  const spots = ringOf(geometry);
  const n = spots.length;
  const groupAt = spots.map(({ id }) => groups.findIndex((group) => group.includes(id)));
  const starts = groupAt.flatMap((group, i) => (group === groupAt[(i + n - 1) % n] ? [] : [i]));
  if (starts.length < 2) return [];
  const weight = (group: number) =>
    n * starts.filter((at) => groupAt[at] === group).length +
    groupAt.filter((other) => other === group).length;
  const [rest] = groups.map((_, i) => i).toSorted((a, b) => weight(b) - weight(a));
  const spotAt = (i: number) => spots[(i + n) % n] as Spot;
  return starts.flatMap((first, i) => {
    if (groupAt[first] === rest) return [];
    const next = starts[(i + 1) % starts.length] as number;
    return [
      wallBetween(
        midway(spotAt(first - 1), spotAt(first)),
        midway(spotAt(next - 1), spotAt(next)),
        { ...geometry, spots },
      ),
    ];
  });
}

const midway = (a: Point, b: Point) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });

function wallBetween(a: Point, b: Point, { spots, centre, reach, em }: Geometry): Wall {
  if (a.x === b.x && a.y === b.y) return across(a, spots, reach);
  const [from, to] = [a, b].map((end) => {
    const out = direction(centre, end);
    return { x: end.x + BEYOND * em * out.x, y: end.y + BEYOND * em * out.y };
  }) as [Point, Point];
  const middle = midway(from, to);
  const curves = BENDS.map((bend) => ({
    from,
    control: {
      x: middle.x + bend * (centre.x - middle.x),
      y: middle.y + bend * (centre.y - middle.y),
    },
    to,
  }));
  const room = (wall: Wall) =>
    Math.min(
      ...wall.flatMap(({ x, y }) => spots.map((spot) => Math.hypot(spot.x - x, spot.y - y))),
    ) - reach;
  const walls = curves.map(pointsOf);
  return walls.find((wall) => room(wall) >= CLEAR * em) ?? (greatest(walls, room) as Wall);
}

const pointsOf = (curve: Lane): Wall => range(PIECES + 1).map((i) => pointOn(curve, i / PIECES));

/** With two nodes, the wall stands across their only link. */
function across({ x, y }: Point, [a, b]: readonly Spot[], length: number): Wall {
  const along = direction(a as Spot, b as Spot);
  return [-length, length].map((far) => ({ x: x - far * along.y, y: y + far * along.x }));
}
