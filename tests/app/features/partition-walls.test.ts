import { cross, pairs, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  layOutPartitionWalls,
  type PartitionWall,
} from '../../../src/app/features/faults/partition-wall-layout.js';
import {
  distanceToBox,
  type StageGeometry,
  type Point,
  type NodePlacement,
} from '../../../src/app/diagrams/stage/geometry.js';
import { laneBetween, pointOnLane } from '../../../src/app/diagrams/stage/message-lanes.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';

const ids = (n: number) => range(n).map((i) => `S${i + 1}`);

/** Stages of a laptop, an upright screen, a phone and an embed, in px. */
const STAGES = [
  [738, 390],
  [552, 590],
  [390, 290],
  [430, 215],
] as const;

type Groups = readonly (readonly string[])[];

/**
 * Every way to split n nodes into two groups of neighbours, and one split into three groups: S1 with S2, S3, and the
 * rest.
 */
function groupings(n: number): readonly Groups[] {
  const two = cross(range(n), range(1, n))
    .filter(([first, length]) => first + length <= n)
    .map(([first, length]) => {
      const group = ids(n).slice(first, first + length);
      return [group, ids(n).filter((id) => !group.includes(id))];
    });
  return n < 4 ? two : [...two, [ids(n).slice(0, 2), ids(n).slice(2, 3), ids(n).slice(3)]];
}

interface Case {
  readonly name: string;
  readonly geometry: StageGeometry;
  readonly groups: Groups;
  readonly walls: readonly PartitionWall[];
}

const casesOf = (n: number): readonly Case[] =>
  cross(STAGES, groupings(n)).map(([[width, height], groups]) => {
    const geometry = layOutStage(ids(n), { width, height }, 14);
    const name = `${groups.map((group) => group.join(' ')).join(' | ')} on ${width} × ${height}`;
    return { name, geometry, groups, walls: layOutPartitionWalls(groups, geometry) };
  });

/** The names of all cases with an error. */
const failingCases = (n: number, isWrong: (one: Case) => boolean) =>
  casesOf(n)
    .filter(isWrong)
    .map(({ name }) => name);

/** True if a point is to the right of a line. */
const isRightOfLine = (from: Point, to: Point, { x, y }: Point) =>
  (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) > 0;

/** The number of walls that a message between two nodes meets. */
function crossings(
  walls: readonly PartitionWall[],
  geometry: StageGeometry,
  from: NodePlacement,
  to: NodePlacement,
): number {
  const lane = laneBetween(geometry, from, to);
  const path = [from, ...range(0, 1.01, 0.1).map((t) => pointOnLane(lane, t)), to];
  return cross(
    walls.flatMap((wall) => pairs(wall)),
    pairs(path),
  ).filter(
    ([[a, b], [c, d]]) =>
      isRightOfLine(a, b, c) !== isRightOfLine(a, b, d) &&
      isRightOfLine(c, d, a) !== isRightOfLine(c, d, b),
  ).length;
}

const NODES = [2, 3, 4, 5, 7, 9];

describe('Partition walls', () => {
  it('are not drawn when all nodes are in one group', () => {
    const { geometry } = casesOf(5)[0]!;
    expect(layOutPartitionWalls([ids(5)], geometry)).toEqual([]);
  });

  it.each(NODES)(
    'cross the path between neighbours exactly when they are in different groups: %i nodes',
    (n) => {
      const failing = failingCases(n, ({ geometry, groups, walls }) =>
        geometry.spots.some((spot, i) => {
          const next = geometry.spots[(i + 1) % n]!;
          const together = groups.some(
            (group) => group.includes(spot.id) && group.includes(next.id),
          );
          return [
            [spot, next],
            [next, spot],
          ].some(([a, b]) => crossings(walls, geometry, a!, b!) > 0 === together);
        }),
      );
      expect(failing).toEqual([]);
    },
  );

  it.each(NODES)('touch no node and no label: %i nodes', (n) => {
    const failing = failingCases(n, ({ geometry: { spots, outerRadius, em }, walls }) =>
      walls
        .flat()
        .some((point) =>
          spots.some(
            ({ x, y, labelBox }) =>
              Math.hypot(point.x - x, point.y - y) < outerRadius ||
              (labelBox !== null && distanceToBox(labelBox, point) < 0.25 * em),
          ),
        ),
    );
    expect(failing).toEqual([]);
  });

  it('are straight between two rows of nodes', () => {
    const geometry = layOutStage(ids(4), { width: 738, height: 390 }, 14);
    const [wall = [], ...others] = layOutPartitionWalls(
      [
        ['S1', 'S2'],
        ['S3', 'S4'],
      ],
      geometry,
    );
    expect(others).toEqual([]);
    const [first, last] = [wall[0]!, wall.at(-1)!];
    for (const { x, y } of wall) {
      const fraction = (x - first.x) / (last.x - first.x);
      expect(first.y + fraction * (last.y - first.y)).toBeCloseTo(y);
    }
  });
});
