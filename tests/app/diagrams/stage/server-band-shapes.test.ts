// @module-tag slow
import { cross, pairs, polygonContains, range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { Point } from '../../../../src/app/diagrams/stage/geometry.js';
import {
  serverGroupOutlineOf,
  type ServerGroupOutline,
} from '../../../../src/app/diagrams/stage/server-band-shapes.js';
import { layOutStage } from '../../../../src/app/diagrams/stage/stage-layout.js';
import { distanceToSegment } from '../../../support/distance-to-segment.js';

function covers(polygon: readonly Point[], neck: number, point: Point): boolean {
  return (
    polygonContains(
      polygon.map(({ x, y }) => [x, y]),
      [point.x, point.y],
    ) || pairs([...polygon, polygon[0]!]).some(([a, b]) => distanceToSegment(point, a, b) < neck)
  );
}

function isInOnePiece({ servers, polygons, neck }: ServerGroupOutline): boolean {
  const pieces = polygons.map((polygon) => servers.filter((spot) => covers(polygon, neck, spot)));
  const reached = new Set(servers.slice(0, 1));
  for (const spot of reached)
    for (const other of pieces.filter((piece) => piece.includes(spot)).flat()) reached.add(other);
  return reached.size === servers.length;
}

describe.each([
  { width: 700, height: 345 },
  { width: 390, height: 200 },
])('In every partition of 2 to 9 servers, at $width × $height, the band of a side', (size) => {
  const bands = range(2, 10).flatMap((count) => {
    const ids = range(count).map((i) => `S${i + 1}`);
    const geometry = layOutStage(ids, size, 14);
    return cross(range(1, 2 ** count - 1), [true, false], (bits, isLowest) => {
      const side = ids.filter((_, i) => (bits >> i) % 2 === 1);
      const others = geometry.spots.filter(({ id }) => !side.includes(id));
      const below = isLowest ? [] : [others.map(({ id }) => id)];
      return {
        name: `${side.join()} of ${count}`,
        others,
        ...serverGroupOutlineOf(side, below, geometry),
      };
    });
  });

  it('is one connected shape', () => {
    expect(bands.filter((band) => !isInOnePiece(band)).map(({ name }) => name)).toEqual([]);
  });

  it('lies under no server of the other side', () => {
    const faulty = bands.filter(({ polygons, others, neck }) =>
      cross(polygons, others).some(([polygon, spot]) => covers(polygon, neck, spot)),
    );
    expect(faulty.map(({ name }) => name)).toEqual([]);
  });
});
