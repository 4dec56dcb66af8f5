import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  linkCurveBetween,
  laneBetween,
  lanePathData,
  pointOnLane,
  lanePolylinePoints,
} from '../../../../../src/app/diagrams/stage/messages/message-lanes.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';

/** Eight nodes in a flat ring: the link between S8 and S2 bends around S1. */
const geometry = layOutStage(
  range(8).map((i) => `S${i + 1}`),
  { width: 738, height: 300 },
  14,
);
const [a, b] = [geometry.spots[7]!, geometry.spots[1]!];

describe('A curved message lane', () => {
  it('draws the trail to exactly where the message is', () => {
    const lane = linkCurveBetween(geometry, a, b);
    const { x, y } = pointOnLane(lane, 0.37);
    for (const trail of [lanePathData(lane, 0.37), lanePolylinePoints(lane, 0.37)]) {
      const end = trail.split(' ').at(-1)?.split(',').map(Number) ?? [];
      expect(end[0]).toBeCloseTo(x, 0);
      expect(end[1]).toBeCloseTo(y, 0);
    }
  });

  it('is approximated by a polyline to within half a pixel', () => {
    const lane = laneBetween(geometry, a, b);
    const points = lanePolylinePoints(lane, 1).split(' ');
    const corners = points.map((point) => point.split(',').map(Number));
    expect(corners.length).toBeGreaterThan(10);
    corners.slice(1).forEach(([x = 0, y = 0], i) => {
      const [fromX = 0, fromY = 0] = corners[i] ?? [];
      const onCurve = pointOnLane(lane, (i + 0.5) / (corners.length - 1));
      expect(Math.hypot((x + fromX) / 2 - onCurve.x, (y + fromY) / 2 - onCurve.y)).toBeLessThan(
        0.5,
      );
    });
  });
});
