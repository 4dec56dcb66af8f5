import type { NodeId } from '../../../core/raft/node.js';
import type { Box, StageGeometry, Point } from './geometry.js';
import { placeNodesOnRing, OUTER_RADIUS_RATIO } from './ring-placement.js';

/** Radius of the ring and width of its stroke, for a disc with radius 1. */
const RING = { radius: 1.28, width: 0.15 };

/** The available space is rounded down to steps of this many em, since smaller differences are not visible. */
const SIZE_STEP_EM = 0.5;

/** Lays out a cluster in a space, for the given text size in px. */
export function layOutStage(
  ids: readonly NodeId[],
  { width, height }: Pick<Box, 'width' | 'height'>,
  em: number,
): StageGeometry {
  const roundDownToStep = (length: number) => Math.floor(length / em / SIZE_STEP_EM) * SIZE_STEP_EM;
  const room = { width: roundDownToStep(width), height: roundDownToStep(height) };
  const { level, disc, positions } = placeNodesOnRing(ids.length, room.width, room.height);
  const margin = { x: (width - room.width * em) / 2, y: (height - room.height * em) / 2 };
  const toPixels = ({ x, y }: Point) => ({ x: margin.x + x * em, y: margin.y + y * em });
  const spots = positions.map(({ labelBox, ...place }, i) => ({
    id: ids[i] ?? '',
    ...toPixels(place),
    labelBox: labelBox && {
      ...labelBox,
      ...toPixels(labelBox),
      width: labelBox.width * em,
      height: labelBox.height * em,
    },
  }));
  return {
    width,
    height,
    em,
    level,
    ...nodeRadiiFor(disc * em),
    spots,
    centre: {
      x: spots.reduce((sum, { x }) => sum + x, 0) / spots.length,
      y: spots.reduce((sum, { y }) => sum + y, 0) / spots.length,
    },
  };
}

export function nodeRadiiFor(
  disc: number,
): Pick<StageGeometry, 'disc' | 'ring' | 'ringWidth' | 'outerRadius'> {
  return {
    disc,
    ring: disc * RING.radius,
    ringWidth: disc * RING.width,
    outerRadius: disc * OUTER_RADIUS_RATIO,
  };
}
