import { cross, pairs, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  distanceToBox,
  boxesCollide,
  type Box,
  type StageGeometry,
  type NodePlacement,
} from '../../../src/app/diagrams/stage/geometry.js';
import {
  linkCurveBetween,
  laneBetween,
  pointOnLane,
} from '../../../src/app/diagrams/stage/message-lanes.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';

const idsOf = (nodes: number) => range(nodes).map((i) => `S${i + 1}`);
const NODES = range(1, 10);

/** Stage sizes for common windows in px, from an embed on a phone to a projector. */
const WIDTHS = [280, 326, 390, 430, 552, 653, 738, 1036];
const HEIGHTS = [200, 232, 290, 390, 520, 690];
const SIZES = cross(WIDTHS, HEIGHTS).map(([width, height]) => ({ width, height }));
const EM = 14;

/** Space for a message on both sides of its link, in text sizes. */
const MESSAGE_CLEARANCE_EM = 1.5;

const labelBoxesOf = ({ spots }: StageGeometry) => spots.flatMap(({ labelBox }) => labelBox ?? []);
const linksOf = ({ spots }: StageGeometry) =>
  spots.flatMap((a, i) => spots.slice(i + 1).map((b) => [a, b] as const));

const isWithin = (box: Box, { width, height }: Pick<Box, 'width' | 'height'>) =>
  box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height;

const squareAround = ({ x, y }: NodePlacement, reach: number): Box => ({
  x: x - reach,
  y: y - reach,
  width: 2 * reach,
  height: 2 * reach,
});

/** Everything on a stage that overlaps or exceeds an edge. */
function findOverlaps(geometry: StageGeometry): readonly string[] {
  const { spots, outerRadius, em } = geometry;
  const labels = labelBoxesOf(geometry);
  const found: string[] = [];
  const check = (holds: boolean, what: string) => void (holds || found.push(what));
  for (const spot of spots) {
    check(isWithin(squareAround(spot, outerRadius), geometry), `${spot.id} beyond an edge`);
    for (const label of labels)
      check(distanceToBox(label, spot) > outerRadius, `a seat on ${spot.id}`);
  }
  for (const [a, b] of linksOf(geometry)) {
    check(Math.hypot(a.x - b.x, a.y - b.y) > 2 * outerRadius, `${a.id} on ${b.id}`);
    for (const t of range(0, 1.01, 0.05)) {
      const at = pointOnLane(
        { from: a, control: linkCurveBetween(geometry, a, b).control, to: b },
        t,
      );
      for (const label of labels)
        check(
          distanceToBox(label, at) > MESSAGE_CLEARANCE_EM * em - 1,
          `a seat in the way from ${a.id} to ${b.id}`,
        );
    }
  }
  labels.forEach((label, i) => {
    check(isWithin(label, geometry), 'a seat beyond an edge');
    for (const other of labels.slice(i + 1)) check(!boxesCollide(label, other), 'two seats');
  });
  return [...new Set(found)];
}

/** The amount of text beside three nodes. */
const detailLevelAt = (width: number, height: number) =>
  layOutStage(idsOf(3), { width, height }, EM).level;

describe('The stage’s layout', () => {
  it.each(NODES)('has no overlaps with %i nodes, at any size', (nodes) => {
    for (const size of SIZES) {
      const geometry = layOutStage(idsOf(nodes), size, EM);
      expect(findOverlaps(geometry), `${size.width} × ${size.height}`).toEqual([]);
    }
  });

  it('scales proportionally with the text size', () => {
    const page = layOutStage(idsOf(5), { width: 420, height: 350 }, 14);
    const projector = layOutStage(idsOf(5), { width: 840, height: 700 }, 28);
    expect(projector.disc).toBeCloseTo(2 * page.disc);
    expect(projector.level).toBe(page.level);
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

  it('has room for the labels of three nodes at any size', () => {
    for (const size of SIZES) {
      expect(
        layOutStage(idsOf(3), size, EM).level,
        `${size.width} × ${size.height}`,
      ).not.toBeNull();
    }
  });

  it('has room for client commands with five nodes, on a projector and in a frame', () => {
    for (const [width, height, em] of [
      [653, 537, 22],
      [653, 504, 22],
      [408, 320, 14],
    ] as const) {
      const { level } = layOutStage(idsOf(5), { width, height }, em);
      expect(level, `${width} × ${height}`).toMatchObject({ client: 'command' });
    }
  });

  it('shows more detail when it has more room', () => {
    expect(detailLevelAt(738, 390)).toMatchObject({ names: true, client: 'all' });
    expect(detailLevelAt(390, 290)).toMatchObject({ names: false, client: 'all' });
    expect(detailLevelAt(280, 200)).toMatchObject({ client: 'mark' });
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

  it('does not cross a third node', () => {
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
