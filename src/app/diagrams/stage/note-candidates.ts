import { cross, least, min, polygonContains, range } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import {
  boxesCollide,
  distanceToBox,
  scaleBox,
  type Box,
  type NodeLabelBox,
  type Point,
  type Size,
  type StageGeometry,
} from './geometry.js';
import { createIsBoxFree, STAGE_MARGIN_EM } from './label-placement.js';
import { unitVector } from './message-lanes.js';

/* All lengths here are in em. */
const GRID_STEP_EM = 0.35;
/** The least distance of a note from a server's ring, and from the top and the bottom of the stage. */
const [MIN_DISTANCE_EM, EDGE_EM] = [0.5, 0.1];
/** A note beside a server is at most this far from it, and at most this much nearer to another. */
const BESIDE_EM = { distance: 4, ambiguity: 1.5 };
/** The rays of a timeout stand on top of a ring. */
export const RAYS_EM = { width: 1.6, height: 1 } as const;

export type NoteReach = 'beside' | 'anywhere';

/** A possible place for a note, in px. */
export interface NoteCandidate {
  readonly box: NodeLabelBox;
  /** This check takes long, so it is only made for the few boxes that pass the others. */
  readonly isClearOfLinks: () => boolean;
  /** The distance from its server in em, plus penalties for a place that is harder to read. */
  readonly cost: number;
}

/** Elections repeat the same few searches. */
const searches = new WeakMap<StageGeometry, Map<string, readonly NoteCandidate[]>>();

export function noteCandidatesFor(
  geometry: StageGeometry,
  owners: readonly NodeId[],
  size: Size,
  noteReach: NoteReach,
): readonly NoteCandidate[] {
  const known = searches.get(geometry) ?? new Map<string, readonly NoteCandidate[]>();
  const key = [owners, size.width, size.height, noteReach].join();
  const candidates = known.get(key) ?? searchCandidates(geometry, owners, size, noteReach);
  searches.set(geometry, known.set(key, candidates));
  return candidates;
}

/** The boxes outside the ring and its messages, the best first: near an owner, on the outer side, and far from other servers. */
function searchCandidates(
  geometry: StageGeometry,
  owners: readonly NodeId[],
  { width, height }: Size,
  noteReach: NoteReach,
): readonly NoteCandidate[] {
  const { em } = geometry;
  const room = { width: geometry.width / em, height: geometry.height / em };
  const tabs = scaleBox({ x: 0, y: 0, width: 0, height: 0, ...geometry.tabs }, 1 / em);
  const reach = geometry.outerRadius / em;
  const points = geometry.spots.map(({ id, x, y }) => ({ id, x: x / em, y: y / em }));
  const corners = points.map(({ x, y }): [number, number] => [x, y]);
  const centre = { x: geometry.centre.x / em, y: geometry.centre.y / em };
  const own = points.filter(({ id }) => owners.includes(id));
  const rays = own.map(({ x, y }) => ({
    ...RAYS_EM,
    x: x - RAYS_EM.width / 2,
    y: y - reach - RAYS_EM.height,
  }));
  const obstacles = [tabs, ...rays];
  const isFree = createIsBoxFree({ room, tabs, points, reach });
  const limits = noteReach === 'beside' ? BESIDE_EM : { distance: Infinity, ambiguity: Infinity };
  const stepsAlong = (axis: 'x' | 'y', edge: number, length: number, roomLength: number) =>
    range(edge, roomLength - edge - length, GRID_STEP_EM).filter((start) =>
      own.some(
        (point) =>
          Math.abs(start + length / 2 - point[axis]) <= length / 2 + reach + limits.distance,
      ),
    );
  return cross(
    stepsAlong('x', STAGE_MARGIN_EM, width, room.width),
    stepsAlong('y', EDGE_EM, height, room.height),
    (x, y): Box => ({ x, y, width, height }),
  )
    .flatMap((box) => {
      const owner = least(own, (point) => distanceToBox(box, point));
      if (owner === undefined) return [];
      const gap = distanceToBox(box, owner) - reach;
      if (gap < MIN_DISTANCE_EM || gap > limits.distance) return [];
      const leastGap = (min(points, (point) => distanceToBox(box, point)) ?? 0) - reach;
      if (leastGap < MIN_DISTANCE_EM || gap - leastGap > limits.ambiguity) return [];
      if (obstacles.some((other) => boxesCollide(box, other))) return [];
      const middle = { x: box.x + width / 2, y: box.y + height / 2 };
      if (polygonContains(corners, [middle.x, middle.y])) return [];
      let isClear: boolean | undefined;
      const [outwards, towardsBox] = [unitVector(centre, owner), unitVector(owner, middle)];
      const outwardness = outwards.x * towardsBox.x + outwards.y * towardsBox.y;
      return {
        box: scaleBox({ ...box, anchor: anchorTowards(owner, box) }, em),
        isClearOfLinks: () => (isClear ??= isFree(box, [])),
        cost: gap + 4 * (gap - leastGap) + 2 * (1 - outwardness) + 0.5 * (1 + towardsBox.y),
      };
    })
    .toSorted((a, b) => a.cost - b.cost);
}

function anchorTowards({ x }: Point, box: Box): NodeLabelBox['anchor'] {
  const fraction = (x - box.x) / box.width;
  if (fraction < 0.25) return 'start';
  return fraction > 0.75 ? 'end' : 'middle';
}
