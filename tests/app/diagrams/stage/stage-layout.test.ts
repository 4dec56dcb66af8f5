import { cross, pairs, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  distanceToBox,
  type Box,
  type StageGeometry,
  type NodePlacement,
} from '../../../../src/app/diagrams/stage/geometry.js';
import {
  linkCurveBetween,
  laneBetween,
  pointOnLane,
} from '../../../../src/app/diagrams/stage/messages/message-lanes.js';
import { layOutStage } from '../../../../src/app/diagrams/stage/stage-layout.js';

const idsOf = (nodes: number) => range(nodes).map((i) => `S${i + 1}`);
const NODES = range(1, 10);

/** Stage sizes for common windows in px, from an embed on a phone to a projector. */
const WIDTHS = [280, 326, 390, 430, 552, 653, 738, 1036];
const HEIGHTS = [200, 232, 290, 390, 520, 690];
const SIZES = cross(WIDTHS, HEIGHTS).map(([width, height]) => ({ width, height }));
const EM = 14;

const linksOf = ({ spots }: StageGeometry) =>
  spots.flatMap((a, i) => spots.slice(i + 1).map((b) => [a, b] as const));

const isWithin = (box: Box, { width, height }: Pick<Box, 'width' | 'height'>) =>
  Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) > -0.01;

const squareAround = ({ x, y }: NodePlacement, reach: number): Box => ({
  x: x - reach,
  y: y - reach,
  width: 2 * reach,
  height: 2 * reach,
});

/** Everything on a stage that overlaps or exceeds an edge. */
function findOverlaps(geometry: StageGeometry): readonly string[] {
  const { spots, outerRadius } = geometry;
  const found: string[] = [];
  const check = (holds: boolean, what: string) => {
    if (!holds) found.push(what);
  };
  for (const spot of spots) {
    check(isWithin(squareAround(spot, outerRadius), geometry), `${spot.id} beyond an edge`);
  }
  for (const [a, b] of linksOf(geometry)) {
    check(Math.hypot(a.x - b.x, a.y - b.y) > 2 * outerRadius, `${a.id} on ${b.id}`);
  }
  return [...new Set(found)];
}

/** The stage on a laptop, in a larger window, on a projector and on a phone, with its text size. */
const PAGE_STAGES = [
  [699, 395, 14],
  [737, 560, 14],
  [655, 375, 22],
  [390, 154, 14],
] as const;

describe('The stage’s layout', () => {
  it.each(NODES)('has no overlaps with %i nodes, at any size', { tags: 'slow' }, (nodes) => {
    for (const size of SIZES) {
      const geometry = layOutStage(idsOf(nodes), size, EM);
      expect(findOverlaps(geometry), `${size.width} × ${size.height}`).toEqual([]);
    }
  });

  it('scales proportionally with the text size', () => {
    const page = layOutStage(idsOf(5), { width: 420, height: 350 }, 14);
    const projector = layOutStage(idsOf(5), { width: 840, height: 700 }, 28);
    expect(projector.disc).toBeCloseTo(2 * page.disc);
    projector.spots.forEach(({ x, y }, i) => {
      expect([x / 2, y / 2]).toEqual([page.spots[i]?.x, page.spots[i]?.y]);
    });
  });

  it('puts S1 on top and the others clockwise on a convex ring', () => {
    for (const nodes of NODES.slice(2)) {
      const { spots } = layOutStage(idsOf(nodes), { width: 738, height: 390 }, EM);
      expect(Math.min(...spots.map(({ y }) => y))).toBe(spots[0]?.y);
      const round = [...spots, ...spots.slice(0, 2)];
      pairs(pairs(round)).forEach(([[a, b], [, c]]) => {
        expect((b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x)).toBeGreaterThan(0);
      });
    }
  });

  it.each([150, 200, 230])(
    'spreads five servers over a phone’s stage that is %i px high',
    (height) => {
      const xs = layOutStage(idsOf(5), { width: 390, height }, EM).spots.map(({ x }) => x);
      expect(Math.max(...xs) - Math.min(...xs)).toBeGreaterThan(175);
    },
  );

  it('does not cover the tabs', () => {
    for (const [nodes, [width, height, em]] of cross(NODES, PAGE_STAGES.slice(0, -1))) {
      const tabs = { x: 0, y: 0, width: 11.4 * em, height: 2.3 * em };
      const geometry = layOutStage(idsOf(nodes), { width, height }, em, tabs);
      expect(geometry.spots).toHaveLength(nodes);
      for (const spot of geometry.spots)
        expect(distanceToBox(tabs, spot), `${nodes} in ${width} × ${height}`).toBeGreaterThan(
          geometry.outerRadius - 0.01,
        );
    }
  });
});

describe('The path between two nodes', () => {
  const geometry = layOutStage(idsOf(3), { width: 738, height: 390 }, EM);
  const [a, b] = geometry.spots as readonly [NodePlacement, NodePlacement, NodePlacement];

  it('keeps a request and its reply apart', () => {
    const there = pointOnLane(laneBetween(geometry, a, b), 0.5);
    const back = pointOnLane(laneBetween(geometry, b, a), 0.5);
    expect(Math.hypot(there.x - back.x, there.y - back.y)).toBeGreaterThan(1.4 * EM);
  });

  it('does not cross a third node', { tags: 'slow' }, () => {
    for (const [nodes, size] of cross(NODES.slice(5), SIZES)) {
      const stage = layOutStage(idsOf(nodes), size, EM);
      for (const [from, to] of linksOf(stage)) {
        const axis = linkCurveBetween(stage, from, to);
        const others = stage.spots.filter((spot) => spot !== from && spot !== to);
        const nearest = Math.min(
          ...range(0, 1.01, 0.05).flatMap((t) => {
            const { x, y } = pointOnLane(axis, t);
            return others.map((other) => Math.hypot(other.x - x, other.y - y));
          }),
        );
        expect(nearest, `${nodes} in ${size.width} × ${size.height}`).toBeGreaterThan(
          stage.outerRadius,
        );
      }
    }
  });
});
