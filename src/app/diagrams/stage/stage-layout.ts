import { mean } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import { scaleBox, type Size, type StageGeometry } from './geometry.js';
import { placeServersOnRing, OUTER_RADIUS_RATIO } from './ring-placement.js';

/** Radius of the ring and width of its stroke, for a disc with radius 1. */
const RING = { radius: 1.22, width: 0.085 };
/**
 * The timer ring's minimum distance from its disc and minimum stroke width, in px. With less, it would touch the disc,
 * or be hard to see from the back of a room.
 */
const MIN_RING_PX = { distance: 5, width: 3 };

const NO_TABS: Size = { width: 0, height: 0 };

/** Lays out a cluster in a space, for the given text size in px. The places do not depend on the state of the run. */
export function layOutStage(
  ids: readonly NodeId[],
  { width, height }: Size,
  em: number,
  tabs: Size = NO_TABS,
): StageGeometry {
  const room = { width: width / em, height: height / em };
  const ring = placeServersOnRing(ids.length, room, scaleBox({ ...tabs, x: 0, y: 0 }, 1 / em));
  const spots = ring.points.map(({ x, y }, i) => ({ id: ids[i] ?? '', x: x * em, y: y * em }));
  return {
    width,
    height,
    em,
    tabs,
    ...nodeRadiiFor(ring.disc * em),
    captionSize: ring.captionSize,
    spots,
    centre: { x: mean(spots, ({ x }) => x) ?? 0, y: mean(spots, ({ y }) => y) ?? 0 },
  };
}

export function nodeRadiiFor(
  disc: number,
): Pick<StageGeometry, 'disc' | 'ring' | 'ringWidth' | 'outerRadius'> {
  return {
    disc,
    ring: Math.max(disc * RING.radius, disc + MIN_RING_PX.distance),
    ringWidth: Math.max(disc * RING.width, MIN_RING_PX.width),
    outerRadius: disc * OUTER_RADIUS_RATIO,
  };
}
