import { cross, pairs, polygonContains, range } from 'd3';
import type { NodeId } from '../../../../core/raft/node.js';
import {
  nodePairs,
  boxesCollide,
  distanceToBox,
  boxCenterOf,
  type Box,
  type LabelBox,
  type NodePlacement,
  type Point,
  type Size,
  type StageGeometry,
} from '../geometry.js';
import {
  linkCurveBetween,
  pointOnCircle,
  pointOnLane,
  unitVector,
} from '../messages/message-lanes.js';

/**
 * What a label belongs to. It is placed beside one of these servers, on a server's ring, or on the link between two.
 */
export interface LabelAnchor {
  readonly at: 'server' | 'ring' | 'link' | 'cut-link';
  readonly ids: readonly NodeId[];
}

/** A possible place for a label, in px. */
export interface LabelCandidate {
  readonly box: LabelBox;
  /** Roughly the distance from the ideal position, in em. */
  readonly cost: number;
}

/**
 * The distances from a server's ring at which a label is tried, and the spacing of the positions that are tried around
 * the server.
 */
const [GAPS_EM, STEP_EM] = [[0.35, 1, 1.9], { x: 0.8, y: 0.2 }] as const;
/** The height of a server's name above its centre. */
const NAME_RISE_EM = 0.3;
/** Free space at the stage's edges, and for messages on both sides of a link. */
const [EDGE_EM, LANE_CLEARANCE_EM] = [{ x: 0.2, y: 0.25 }, 0.76];
/** How much nearer a label must be to its own server than to any other: at least `min`, and preferably `ample`. */
const LEAD_EM = { min: 0.4, ample: 2 } as const;
const WORD_EM: Size = { width: 5, height: 1.2 };
/** The size of the rays that are drawn above a server's ring when its timer expires. */
export const TIMEOUT_RAYS_SIZE_EM = { width: 1.6, height: 0.8 } as const;

/** Returns the box that a server's rays fill when its timer expires. */
export function timeoutRaysBoxOf({ x, y }: Point, { outerRadius, em }: StageGeometry): Box {
  const middle = { x, y: y - outerRadius - (TIMEOUT_RAYS_SIZE_EM.height * em) / 2 };
  return boxAround(middle, TIMEOUT_RAYS_SIZE_EM, em);
}

/** The places where a label clearly belongs to its owner, the cheapest first. They ignore other labels. */
export function candidateLabelPositions(
  owner: LabelAnchor,
  size: Size,
  geometry: StageGeometry,
): readonly LabelCandidate[] {
  const search = { server: besideServers, ring: onRing, link: onLink, 'cut-link': onLink }[
    owner.at
  ];
  return search(owner, size, geometry).toSorted((a, b) => a.cost - b.cost);
}

/** Returns a function that checks whether a box is free of servers and links, and clearly belongs to this server. */
export function createIsBesideServer(
  spot: NodePlacement,
  geometry: StageGeometry,
  others: readonly Point[] = geometry.spots.filter((other) => other !== spot),
): (box: Box) => boolean {
  const isOutsideRing = createIsOutsideRing(geometry);
  const rays = timeoutRaysBoxOf(spot, geometry);
  return (box) =>
    isOnStage(box, geometry) &&
    !boxesCollide(box, rays) &&
    distanceToNearest(others, box) - distanceToBox(box, spot) >= LEAD_EM.min * geometry.em &&
    isOutsideRing(box);
}

function besideServers(
  { ids }: LabelAnchor,
  size: Size,
  geometry: StageGeometry,
): readonly LabelCandidate[] {
  const { spots, em } = geometry;
  const others = spots.filter(({ id }) => !ids.includes(id));
  return spots
    .filter(({ id }) => ids.includes(id))
    .flatMap((spot) => {
      const leadOf = (box: Box) => (distanceToNearest(others, box) - distanceToBox(box, spot)) / em;
      return boxesAround(spot, size, geometry)
        .filter(createIsBesideServer(spot, geometry, others))
        .map((box) => ({ box, cost: costBeside(spot, box, leadOf, geometry) }));
    });
}

/**
 * Returns the cost of a label's position. The best is close to the server, level with its name, on its outer side, and
 * far from other servers.
 */
function costBeside(
  spot: Point,
  box: Box,
  leadOf: (box: Box) => number,
  { centre, outerRadius, em }: StageGeometry,
): number {
  const middle = boxCenterOf(box);
  const [dx, dy] = [(middle.x - spot.x) / em, (middle.y - spot.y) / em + NAME_RISE_EM];
  const gap = (distanceToBox(box, spot) - outerRadius) / em;
  // The last term breaks ties in favour of the right-hand side.
  const offset = 0.6 * Math.abs(dy) + 0.1 * Math.abs(dx) - 0.01 * dx;
  const inwards = 1.5 * Math.max(0, dx * unitVector(spot, centre).x);
  // Do not penalize a one-word label that is level with its server's name, because it clearly belongs to that server.
  const isLevel =
    Math.abs(dy) < NAME_RISE_EM / 2 &&
    box.width <= WORD_EM.width * em &&
    box.height <= WORD_EM.height * em;
  const ambiguity = isLevel
    ? 0
    : Math.max(0, LEAD_EM.ample - leadOf(box), -2 * leadOf(pointBox(middle)));
  return gap + offset + inwards + ambiguity;
}

/** Boxes that slide along the four sides of a server, with their text aligned towards it. */
function boxesAround(
  spot: Point,
  size: Size,
  { outerRadius, em, width, height }: StageGeometry,
): readonly LabelBox[] {
  /** Returns offsets in multiples of `step`, up to `limit` in both directions, clamped to the stage's edges. */
  const shifts = (step: number, limit: number, lowest: number, highest: number) => {
    const steps = Math.floor(limit / (step * em));
    const all = range(-steps, steps + 1).map((i) => i * step * em);
    return [...new Set(all.map((shift) => Math.max(lowest + 1, Math.min(shift, highest - 1))))];
  };
  const [halfWidth, halfHeight] = [(size.width * em) / 2, (size.height * em) / 2];
  const inset = { x: halfWidth + EDGE_EM.x * em, y: halfHeight + EDGE_EM.y * em };
  const boxAt = (dx: number, dy: number) => {
    const side = dx > 0 ? 'start' : 'end';
    return boxAround(
      { x: spot.x + dx, y: spot.y + dy },
      size,
      em,
      Math.abs(dx) < halfWidth / 2 ? 'middle' : side,
    );
  };
  return cross(GAPS_EM, [1, -1]).flatMap(([gap, side]) => {
    const reach = outerRadius + gap * em;
    return [
      ...shifts(STEP_EM.y, reach + halfHeight, inset.y - spot.y, height - inset.y - spot.y).map(
        (dy) => boxAt(side * (reach + halfWidth), dy),
      ),
      ...shifts(STEP_EM.x, reach + halfWidth, inset.x - spot.x, width - inset.x - spot.x).map(
        (dx) => boxAt(dx, side * (reach + halfHeight)),
      ),
    ];
  });
}

/**
 * Returns a function that checks whether a box is outside the ring of servers. The inside is reserved for messages.
 * Only links between neighbouring servers are checked, because all other links lie inside the ring.
 */
function createIsOutsideRing({ spots, outerRadius, em }: StageGeometry): (box: Box) => boolean {
  const corners = spots.map(({ x, y }): [number, number] => [x, y]);
  const clearance = LANE_CLEARANCE_EM * em;
  const links = pairs([...spots, ...spots.slice(0, 1)], (a, b) => ({
    start: a,
    along: unitVector(a, b),
    bounds: {
      x: Math.min(a.x, b.x),
      y: Math.min(a.y, b.y),
      width: Math.abs(a.x - b.x),
      height: Math.abs(a.y - b.y),
    },
  }));
  return (box) => {
    const { x, y } = boxCenterOf(box);
    const touchesLink = links.some(({ start, along, bounds }) => {
      const distance = Math.abs((x - start.x) * along.y - (y - start.y) * along.x);
      const extent = (box.width * Math.abs(along.y) + box.height * Math.abs(along.x)) / 2;
      return distance - extent < clearance && boxesCollide(box, bounds, clearance);
    });
    return !touchesLink && !polygonContains(corners, [x, y]) && isClearOf(spots, box, outerRadius);
  };
}

/** The angles at which a label can sit on a server's ring, in order of preference. 0 is the top. */
const RING_DEGREES = [180, 0];

function onRing(
  { ids }: LabelAnchor,
  size: Size,
  geometry: StageGeometry,
): readonly LabelCandidate[] {
  const { spots, ring, em } = geometry;
  const others = spots.filter(({ id }) => !ids.includes(id));
  return cross(
    spots.filter(({ id }) => ids.includes(id)),
    RING_DEGREES,
  ).flatMap(([spot, degrees], cost) => {
    const { x, y } = pointOnCircle(ring, degrees);
    const box = boxAround({ x: spot.x + x, y: spot.y + y }, size, em);
    return isOnStage(box, geometry) && isClearOf(others, box, ring) ? { box, cost } : [];
  });
}

/** Places along a link, as fractions of it, and distances from it. */
const [LINK_FRACTIONS, LINK_OFFSETS_EM] = [range(0.1, 0.95, 0.1), range(-3.5, 3.6, 0.5)];
/** The radius of the slashes in the middle of a cut link. */
const SLASHES_EM = 0.9;
/** The link length below which messages have no room to pass a label on the link. */
const SHORT_LINK_EM = 7;
const AMONG_MESSAGES_COST = 6;

function onLink(
  { at, ids }: LabelAnchor,
  size: Size,
  geometry: StageGeometry,
): readonly LabelCandidate[] {
  const { spots, ring, em } = geometry;
  const links = nodePairs(geometry).map(([a, b]) => ({
    isOwn: ids.includes(a.id) && ids.includes(b.id),
    curve: linkCurveBetween(geometry, a, b),
  }));
  const own = links.find(({ isOwn }) => isOwn)?.curve;
  if (own === undefined) return [];
  const otherPoints = links.flatMap(({ isOwn, curve }) =>
    isOwn ? [] : range(0, 1.01, 0.025).map((t) => pointOnLane(curve, t)),
  );
  const slashes = at === 'cut-link' ? [pointOnLane(own, 0.5)] : [];
  const isOutsideRing = createIsOutsideRing(geometry);
  const isShort = Math.hypot(own.to.x - own.from.x, own.to.y - own.from.y) < SHORT_LINK_EM * em;
  const along = unitVector(own.from, own.to);
  return cross(LINK_FRACTIONS, LINK_OFFSETS_EM).flatMap(([t, offset]) => {
    const { x, y } = pointOnLane(own, t);
    const middle = { x: x - along.y * offset * em, y: y + along.x * offset * em };
    const box = boxAround(middle, size, em);
    const isClear =
      isOnStage(box, geometry) &&
      isClearOf(spots, box, ring) &&
      isClearOf(slashes, box, SLASHES_EM * em) &&
      isClearOf(otherPoints, pointBox(middle), (Math.abs(offset) + LEAD_EM.min) * em);
    if (!isClear || (isShort && !isOutsideRing(box))) return [];
    const cost =
      Math.abs(offset) + 4 * Math.abs(t - 0.5) + (isOutsideRing(box) ? 0 : AMONG_MESSAGES_COST);
    return { box, cost };
  });
}

function boxAround(
  { x, y }: Point,
  size: Size,
  em: number,
  anchor: LabelBox['anchor'] = 'middle',
): LabelBox {
  const [width, height] = [size.width * em, size.height * em];
  return { x: x - width / 2, y: y - height / 2, width, height, anchor };
}

const pointBox = (point: Point): Box => boxAround(point, { width: 0, height: 0 }, 0);

const distanceToNearest = (points: readonly Point[], box: Box): number =>
  points.reduce((least, point) => Math.min(least, distanceToBox(box, point)), Infinity);

const isClearOf = (points: readonly Point[], box: Box, distance: number): boolean =>
  points.every((point) => distanceToBox(box, point) > distance);

const isOnStage = (box: Box, { width, height, tabs, em }: StageGeometry): boolean =>
  Math.min(box.x, width - box.x - box.width) >= EDGE_EM.x * em &&
  Math.min(box.y, height - box.y - box.height) >= EDGE_EM.y * em &&
  !(tabs && box.x < tabs.width && box.y < tabs.height);
