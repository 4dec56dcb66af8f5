import { describe, expect, it } from 'vitest';
import {
  unobstructedLaneRange,
  centerToBorderDistance,
  signedDistanceToShape,
  type MessageShapeSize,
} from '../../../src/app/diagrams/stage/message-shape-geometry.js';
import { laneBetween, pointOnLane } from '../../../src/app/diagrams/stage/message-lanes.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';

const BEAD: MessageShapeSize = { halfWidth: 6.5, halfHeight: 6.5, cornerRadius: 6.5 };
const SQUARE: MessageShapeSize = { halfWidth: 13, halfHeight: 13, cornerRadius: 4 };
const CAPSULE: MessageShapeSize = { halfWidth: 70, halfHeight: 15, cornerRadius: 8 };
const shapes = Object.entries({ bead: BEAD, square: SQUARE, capsule: CAPSULE });

describe('The distance to a glyph’s border', () => {
  it.each(shapes)('lies on the outline of a %s at every angle', (_, extent) => {
    for (let degrees = -180; degrees <= 540; degrees++) {
      const edge = centerToBorderDistance(extent, degrees);
      const angle = (degrees * Math.PI) / 180;
      const point = { x: edge * Math.cos(angle), y: edge * Math.sin(angle) };
      expect(signedDistanceToShape(extent, point)).toBeCloseTo(0, 1);
    }
  });
});

const stages = [3, 4, 5, 6, 7, 8, 9].flatMap((nodes) =>
  [
    { name: 'a laptop', width: 738, height: 390 },
    { name: 'an embed', width: 430, height: 215 },
    { name: 'a phone', width: 390, height: 290 },
    { name: 'a large window', width: 1036, height: 690 },
  ].map((space) => ({ ...space, nodes })),
);

const idsOf = (nodes: number) => Array.from({ length: nodes }, (_, i) => `S${i + 1}`);

describe('A message’s glyph', () => {
  it.each(stages)(
    'covers neither sender nor receiver with $nodes nodes in $name',
    ({ nodes, width, height }) => {
      const geometry = layOutStage(idsOf(nodes), { width, height }, 14);
      const pairs = geometry.spots.flatMap((from) =>
        geometry.spots.filter((to) => to !== from).map((to) => [from, to] as const),
      );
      for (const [, extent] of shapes) {
        for (const [from, to] of pairs) {
          const lane = laneBetween(geometry, from, to);
          const [first, last] = unobstructedLaneRange(lane, [from, to], extent, geometry) ?? [];
          if (first === undefined || last === undefined) continue;
          expect(last - first).toBeGreaterThanOrEqual(0.2 - 1e-9);
          for (const [t, node] of [
            [first, from],
            [last, to],
          ] as const) {
            const { x, y } = pointOnLane(lane, t);
            const gap =
              signedDistanceToShape(extent, { x: node.x - x, y: node.y - y }) -
              geometry.outerRadius;
            expect(gap).toBeGreaterThan(0);
          }
        }
      }
    },
  );

  it('has room in its smallest form between three nodes, even on a small stage', () => {
    for (const [width, height] of [
      [738, 390],
      [280, 200],
    ] as const) {
      const geometry = layOutStage(idsOf(3), { width, height }, 14);
      const [from, to] = [geometry.spots[0]!, geometry.spots[1]!];
      const lane = laneBetween(geometry, from, to);
      expect(unobstructedLaneRange(lane, [from, to], BEAD, geometry)).not.toBeNull();
    }
  });
});
