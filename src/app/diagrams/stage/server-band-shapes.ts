import { least, pairs, range } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import {
  distanceToBox,
  type Box,
  type NodePlacement,
  type Point,
  type StageGeometry,
} from './geometry.js';
import { linkCurveBetween, pointOnLane, unitVector } from './messages/message-lanes.js';

/**
 * How far a band extends beyond a server's ring. The second value is for a band that shares a server with another, so
 * that both are visible.
 */
const MARGINS_EM = [0.3, 0] as const;
/** How far a band reaches outwards between two servers. Labels keep a greater distance from the links. */
const NECKS_EM = [1, 0.65] as const;
const BRIDGE_SEGMENTS = 12;

/** One connected area: a circle around each server, and polygons that are widened by `neck`. Lengths are in px. */
export interface ServerGroupOutline {
  readonly servers: readonly NodePlacement[];
  readonly radius: number;
  readonly polygons: readonly (readonly Point[])[];
  readonly neck: number;
  /** True if its servers are not all adjacent on the ring, so that it may cross another band. */
  readonly isScattered: boolean;
}

/** Returns the shape of the tinted band behind a group of servers. It is drawn over the bands of the groups `below`. */
export function serverGroupOutlineOf(
  ids: readonly NodeId[],
  below: readonly (readonly NodeId[])[],
  geometry: StageGeometry,
): ServerGroupOutline {
  const { spots, outerRadius, em } = geometry;
  const level = below.flat().some((id) => ids.includes(id)) ? 1 : 0;
  const radius = outerRadius + MARGINS_EM[level] * em;
  const neck = Math.min(NECKS_EM[level] * em, radius);
  const runs = runsOfNeighbours(spots, ids);
  const servers = runs.flat();
  const shape = { servers, radius, neck, isScattered: runs.length > 1 };
  if (!shape.isScattered)
    return { ...shape, polygons: [outlineOf(servers, radius - neck, geometry)] };
  const links = pairs([...servers, ...servers.slice(0, 1)], (a, b) =>
    pointsAlongLink(a, b, geometry),
  );
  // Fill only the bottom band. Higher bands get narrow bridges between their servers, so that the bands below stay
  // visible.
  const bridges = links.slice(0, -1).map((points) => [...points, ...points.toReversed()]);
  return { ...shape, polygons: below.length === 0 ? [links.flat()] : bridges };
}

/** A note's box, and the line that joins it to a server of its band. */
export interface BandTab {
  readonly box: Box;
  readonly stem: readonly [server: Point, note: Point];
}

/** A note clearly belongs to a group if it is this much nearer to the group than to any other server. */
const CLEAR_LEAD_EM = 3;

/** Joins a group's note to the group's nearest server. Returns null if the note clearly belongs to the group anyway. */
export function findBandTab(
  ids: readonly NodeId[],
  box: Box,
  { spots, em }: StageGeometry,
): BandTab | null {
  const distanceTo = (spot: Point): number => distanceToBox(box, spot);
  const own = least(
    spots.filter(({ id }) => ids.includes(id)),
    distanceTo,
  );
  const other = least(
    spots.filter(({ id }) => !ids.includes(id)),
    distanceTo,
  );
  if (!own || !other || distanceTo(other) - distanceTo(own) >= CLEAR_LEAD_EM * em) return null;
  // The stem ends inside the box, because the box has round corners.
  const inside = (value: number, start: number, length: number): number =>
    Math.max(start + em / 2, Math.min(value, start + length - em / 2));
  return {
    box,
    stem: [own, { x: inside(own.x, box.x, box.width), y: inside(own.y, box.y, box.height) }],
  };
}

/** Splits the given servers into runs of neighbours on the ring, each in clockwise order. */
function runsOfNeighbours(
  ring: readonly NodePlacement[],
  ids: readonly NodeId[],
): readonly (readonly NodePlacement[])[] {
  const start = ring.findIndex(({ id }) => !ids.includes(id)) + 1;
  const runs: NodePlacement[][] = [[]];
  for (const spot of [...ring.slice(start), ...ring.slice(0, start)]) {
    if (ids.includes(spot.id)) runs.at(-1)?.push(spot);
    else runs.push([]);
  }
  return runs.filter(({ length }) => length > 0);
}

/**
 * Samples points along a link, from one server's centre to the other's. The link bends around any servers in between.
 */
function pointsAlongLink(from: Point, to: Point, geometry: StageGeometry): readonly Point[] {
  const curve = { ...linkCurveBetween(geometry, from, to), from, to };
  return range(BRIDGE_SEGMENTS + 1).map((i) => pointOnLane(curve, i / BRIDGE_SEGMENTS));
}

/** Returns a polygon that follows the ring through these neighbours, and comes back `inset` px nearer to the centre. */
function outlineOf(
  run: readonly Point[],
  inset: number,
  { spots, centre }: StageGeometry,
): readonly Point[] {
  const [first, last] = [run[0], run.at(-1)];
  if (first === undefined || last === undefined || run.length === spots.length) return run;
  const inside = (point: Point) => {
    const { x, y } = unitVector(point, centre);
    return { x: point.x + inset * x, y: point.y + inset * y };
  };
  // If the group spans at least half of the ring, close the polygon through the centre. A straight edge would pass
  // under servers outside the group.
  const isOverHalf = run.length - 1 >= spots.length / 2;
  return isOverHalf ? [...run, centre] : [...run, inside(last), inside(first)];
}
