import { mean } from 'd3';
import type { StageGeometry } from '../../src/app/diagrams/stage/geometry.js';

/**
 * Builds a stage of 600 by 400 px with S1, S2 and so on at the given points. Its lengths are round numbers: an em is
 * 10 px, and a server with its ring has a radius of 30 px.
 */
export const stageWith = (
  ...points: readonly (readonly [x: number, y: number])[]
): StageGeometry => ({
  width: 600,
  height: 400,
  em: 10,
  disc: 20,
  ring: 25,
  ringWidth: 3,
  outerRadius: 30,
  captionSize: 'wide',
  spots: points.map(([x, y], i) => ({ id: `S${i + 1}`, x, y })),
  centre: { x: mean(points, ([x]) => x)!, y: mean(points, ([, y]) => y)! },
});
