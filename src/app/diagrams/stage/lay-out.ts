import type { NodeId } from '../../../core/raft/node.js';
import type { Box, Geometry, Point } from './geometry.js';
import { placesIn, REACH } from './places.js';

/** Radius of the ring and width of its stroke, for a disc with radius 1. */
const RING = { radius: 1.28, width: 0.15 };

/** The available space is rounded down to steps of this many em, since smaller differences are not visible. */
const STEP = 0.5;

/** Lays out a cluster in a space, for the given text size in px. */
export function layOut(
  ids: readonly NodeId[],
  { width, height }: Pick<Box, 'width' | 'height'>,
  em: number,
): Geometry {
  const inSteps = (length: number) => Math.floor(length / em / STEP) * STEP;
  const room = { width: inSteps(width), height: inSteps(height) };
  const { level, disc, places } = placesIn(ids.length, room.width, room.height);
  const aside = { x: (width - room.width * em) / 2, y: (height - room.height * em) / 2 };
  const at = ({ x, y }: Point) => ({ x: aside.x + x * em, y: aside.y + y * em });
  const spots = places.map(({ seat, ...place }, i) => ({
    id: ids[i] ?? '',
    ...at(place),
    seat: seat && { ...seat, ...at(seat), width: seat.width * em, height: seat.height * em },
  }));
  return {
    width,
    height,
    em,
    level,
    ...around(disc * em),
    spots,
    centre: {
      x: spots.reduce((sum, { x }) => sum + x, 0) / spots.length,
      y: spots.reduce((sum, { y }) => sum + y, 0) / spots.length,
    },
  };
}

export function around(disc: number): Pick<Geometry, 'disc' | 'ring' | 'ringWidth' | 'reach'> {
  return { disc, ring: disc * RING.radius, ringWidth: disc * RING.width, reach: disc * REACH };
}
