import { greatest, range } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import {
  type StageGeometry,
  type Point,
  type NodePlacement,
} from '../../diagrams/stage/geometry.js';
import { unitVector, pointOnLane, type MessageLane } from '../../diagrams/stage/message-lanes.js';

/** The corners of a wall. */
export type PartitionWall = readonly Point[];

/** The minimum distance from all nodes, and how far a wall extends beyond the ring of links. */
const NODE_CLEARANCE_EM = 0.8;
const OVERHANG_EM = 0.8;
/** Positions to try for the control point: 0 is a straight wall, and 1 is the centre of the ring. */
const BEND_FACTORS = range(0, 4, 0.1);
const CURVE_SEGMENTS = 16;

/**
 * Each wall cuts off a sequence of neighbours in the same group: it runs from the middle of the link before them to the
 * middle of the link after them. The group with the most such sequences, or else the largest one, needs no walls of its
 * own.
 */
export function layOutPartitionWalls(
  groups: readonly (readonly NodeId[])[],
  geometry: StageGeometry,
): readonly PartitionWall[] {
  // A server that exists only in a draft is in no group.
  const spots = geometry.spots.filter(({ id }) => groups.some((group) => group.includes(id)));
  const n = spots.length;
  const groupAt = spots.map(({ id }) => groups.findIndex((group) => group.includes(id)));
  const starts = groupAt.flatMap((group, i) => (group === groupAt[(i + n - 1) % n] ? [] : [i]));
  if (starts.length < 2) return [];
  const weight = (group: number) =>
    n * starts.filter((at) => groupAt[at] === group).length +
    groupAt.filter((other) => other === group).length;
  const [unwalledGroup] = groups.map((_, i) => i).toSorted((a, b) => weight(b) - weight(a));
  const spotAt = (i: number) => spots[(i + n) % n] as NodePlacement;
  return starts.flatMap((first, i) => {
    if (groupAt[first] === unwalledGroup) return [];
    const next = starts[(i + 1) % starts.length] as number;
    return [
      wallBetween([spotAt(first - 1), spotAt(first)], [spotAt(next - 1), spotAt(next)], geometry),
    ];
  });
}

const midway = (a: Point, b: Point) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });

/** Two neighbours in clockwise order. */
type Link = readonly [Point, Point];

function wallBetween(
  first: Link,
  last: Link,
  { spots, centre, outerRadius, em }: StageGeometry,
): PartitionWall {
  if (spots.length === 2) return wallAcrossLink(midway(...first), spots, outerRadius);
  const [from, to] = [first, last].map((link) => {
    const [end, along] = [midway(...link), unitVector(...link)];
    return { x: end.x + OVERHANG_EM * em * along.y, y: end.y - OVERHANG_EM * em * along.x };
  }) as [Point, Point];
  const middle = midway(from, to);
  const curves = BEND_FACTORS.map((bend) => ({
    from,
    control: {
      x: middle.x + bend * (centre.x - middle.x),
      y: middle.y + bend * (centre.y - middle.y),
    },
    to,
  }));
  const clearance = (wall: PartitionWall) =>
    Math.min(
      ...wall.flatMap(({ x, y }) => spots.map((spot) => Math.hypot(spot.x - x, spot.y - y))),
    ) - outerRadius;
  const walls = curves.map(pointsOf);
  return (
    walls.find((wall) => clearance(wall) >= NODE_CLEARANCE_EM * em) ??
    (greatest(walls, clearance) as PartitionWall)
  );
}

const pointsOf = (curve: MessageLane): PartitionWall =>
  range(CURVE_SEGMENTS + 1).map((i) => pointOnLane(curve, i / CURVE_SEGMENTS));

/** With two nodes, the wall stands across their only link. */
function wallAcrossLink(
  { x, y }: Point,
  [a, b]: readonly NodePlacement[],
  length: number,
): PartitionWall {
  const along = unitVector(a as NodePlacement, b as NodePlacement);
  return [-length, length].map((offset) => ({ x: x - offset * along.y, y: y + offset * along.x }));
}
