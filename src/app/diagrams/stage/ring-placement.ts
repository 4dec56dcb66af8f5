/*
 * This file is also part of a script in the HTML (scripts/build/opening-cluster.tsx). It avoids D3's scales and shapes,
 * which would make that script several times as large.
 */
import { cross, greatest, min, pairs, range } from 'd3';
import { CAPTION_SIZES_EM } from './caption-layout.js';
import {
  MAX_CAPTIONED_SERVERS,
  MAX_ROOMY_SERVERS,
  distanceToBox,
  type Box,
  type Point,
  type Size,
  type StageGeometry,
} from './geometry.js';

/**
 * The positions and size of the servers. All lengths in this file are in em, so they work on a phone, on a projector
 * and in a zoomed window.
 */
interface RingLayout extends Pick<StageGeometry, 'disc' | 'captionSize'> {
  readonly points: readonly Point[];
}

/** Free space at the stage's edge, and between a ring and its caption. */
const [STAGE_MARGIN_EM, CAPTION_GAP_EM] = [0.55, 0.45];
/** Radius of a ring with its stroke, for a disc with radius 1. */
export const OUTER_RADIUS_RATIO = 1.34;
/** Maximum ratio of width to height and of height to width for half a ring. */
const [MAX_WIDTH_RATIO, MAX_HEIGHT_RATIO] = [1.2, 2.2];
/** A ring may always be this wide, so that a flat stage still has room for messages. */
const FLAT_HALF_WIDTH_EM = 8;
/** Radii of discs, from large to small. */
const DISC_RADII_EM = range(3.6, 0.95, -0.1);

/** The disc radius and link length that are large enough. Beyond these, good label positions matter more. */
const [AMPLE_DISC_EM, AMPLE_LINK_EM] = [2.4, 8];
/**
 * The stage size needed to show countdowns as text. Three servers need either this width or this height, and more
 * servers need both.
 */
const MIN_ROOM_FOR_COUNTDOWNS_EM: Size = { width: 29, height: 13 };
/** Radii of discs without countdowns. */
const SMALL_DISC_RADII_EM = range(1.35, 0.3, -0.05);
/**
 * The minimum stage width for role captions. A narrower stage reserves only `FIGURE_ROOM_EM` at each side, for a
 * client's figure.
 */
const [MIN_WIDTH_FOR_ROLES_EM, FIGURE_ROOM_EM] = [24, 2.2];
/** The least room that a role needs on its two sides together. */
const ROLE_MARGINS_EM = 0.6;

/** The minimum stage height for a ring. Below it, the servers are placed in a row. */
const MIN_RING_HEIGHT_EM = 3;

/** The extra side padding of a stage that is wider than 40 em, which keeps clients away from the window's edge. */
const sidePaddingEm = (width: number) => 0.8 * Math.max(0, Math.min((width - 40) / 8, 1));

/** The room that a ring leaves for its labels. */
interface Arrangement {
  readonly captionSize: RingLayout['captionSize'];
  readonly place: 'beside' | 'below';
  /** A preference factor. The arrangement with the largest product of disc size and weight is chosen. */
  readonly weight: number;
}

const ARRANGEMENTS: readonly Arrangement[] = [
  { captionSize: 'wide', place: 'beside', weight: 1 },
  { captionSize: 'wide', place: 'below', weight: 0.9 },
  { captionSize: 'narrow', place: 'beside', weight: 0.8 },
];

/** The room that a message needs between a ring and a link that passes it. */
const LINK_CLEARANCE_EM = 1.2;
const FLAT_TRIANGLE_WEIGHT = 0.5;

/**
 * Returns true if three servers form a flat triangle: the link between the lower two passes within `clearance` of the
 * top server.
 */
function isFlatTriangle({ points, disc }: RingLayout, clearance = LINK_CLEARANCE_EM): boolean {
  const [top, right] = points;
  if (points.length !== 3 || top === undefined || right === undefined) return false;
  return right.y - top.y < disc * OUTER_RADIUS_RATIO + clearance;
}

/**
 * Places servers clockwise on a ring. The discs are as large as possible while leaving room for messages inside the
 * ring and labels outside.
 */
export function placeServersOnRing(count: number, room: Size, tabs: Box): RingLayout {
  if (room.height < MIN_RING_HEIGHT_EM) return placeServersInRow(count, room);
  const isRoomy = count <= MAX_ROOMY_SERVERS;
  // Larger discs come with larger messages, which need longer links.
  const minGap = (disc: number) => Math.max(0.3, (isRoomy ? 1.5 : 1) * (disc ** 2 - 1));

  const fits = ({ points, disc }: RingLayout) =>
    points.length > 0 &&
    shortestLink(points) - 2 * disc * OUTER_RADIUS_RATIO >= minGap(disc) &&
    points.every((at) => distanceToBox(tabs, at) >= disc * OUTER_RADIUS_RATIO);

  function largestLayout({ captionSize, place }: Arrangement, top: number): RingLayout | undefined {
    const label = CAPTION_SIZES_EM[captionSize];
    for (const disc of DISC_RADII_EM) {
      const reach = disc * OUTER_RADIUS_RATIO;
      const rim = reach + STAGE_MARGIN_EM;
      const points = pointsOnRing(count, room, {
        side:
          place === 'beside'
            ? rim + CAPTION_GAP_EM + label.width + sidePaddingEm(room.width)
            : Math.max(rim, STAGE_MARGIN_EM + label.width / 2) + CAPTION_GAP_EM,
        top: top + rim,
        bottom: place === 'beside' ? rim : reach + CAPTION_GAP_EM + label.height,
      });
      const layout = { points, disc, captionSize };
      if (fits(layout)) return layout;
    }
    return undefined;
  }

  const isWide = room.width >= MIN_ROOM_FOR_COUNTDOWNS_EM.width;
  const isHigh = room.height >= MIN_ROOM_FOR_COUNTDOWNS_EM.height;
  const arrangements = ARRANGEMENTS.filter(({ captionSize }) =>
    count <= MAX_CAPTIONED_SERVERS
      ? isWide || isHigh
      : isWide && isHigh && captionSize === 'narrow',
  );
  const options = cross(arrangements, new Set([0, tabs.height])).flatMap(([arrangement, top]) => {
    const layout = largestLayout(arrangement, top);
    if (layout === undefined) return [];
    const weight = arrangement.weight * (isFlatTriangle(layout) ? FLAT_TRIANGLE_WEIGHT : 1);
    const link = Math.min(shortestLink(layout.points), AMPLE_LINK_EM);
    return { layout, score: Math.min(layout.disc, AMPLE_DISC_EM) * link * weight };
  });
  const best = greatest(options, ({ score }) => score)?.layout;
  // Drop the countdowns if making room for them would run a link through the middle of a disc.
  if (best !== undefined && !isFlatTriangle(best, -best.disc)) return best;
  return (
    layoutsWithoutCountdowns(count, room, tabs).find(fits) ?? {
      points: [],
      disc: 0,
      captionSize: 'role',
    }
  );
}

function placeServersInRow(count: number, { width, height }: Size): RingLayout {
  const pitch = width / count;
  return {
    points: range(count).map((i) => ({ x: (i + 0.5) * pitch, y: height / 2 })),
    disc: (0.45 * Math.min(pitch, height)) / OUTER_RADIUS_RATIO,
    captionSize: 'role',
  };
}

/**
 * Lists the candidate layouts for a small stage. They have small discs, and use all the width that the role captions
 * leave.
 */
function layoutsWithoutCountdowns(count: number, room: Size, tabs: Box): readonly RingLayout[] {
  return cross(
    count <= MAX_ROOMY_SERVERS
      ? SMALL_DISC_RADII_EM
      : SMALL_DISC_RADII_EM.filter((disc) => disc < 1.15),
    [0, tabs.height],
    (disc, top) => {
      const reach = disc * OUTER_RADIUS_RATIO;
      const points = pointsOnRing(count, room, {
        side:
          reach +
          (room.width < MIN_WIDTH_FOR_ROLES_EM
            ? FIGURE_ROOM_EM
            : CAPTION_SIZES_EM.role.width + ROLE_MARGINS_EM),
        top: top + reach + STAGE_MARGIN_EM,
        bottom: reach + STAGE_MARGIN_EM,
      });
      return { points, disc, captionSize: 'role' };
    },
  );
}

/** Points on an ellipse within some insets; none if those leave no room. Two servers stand side by side. */
function pointsOnRing(
  count: number,
  { width, height }: Size,
  insets: { readonly side: number; readonly top: number; readonly bottom: number },
): readonly Point[] {
  const free = { x: width / 2 - insets.side, y: height - insets.top - insets.bottom };
  if (free.x < 0 || free.y < 0) return [];
  const y = insets.top + free.y / 2;
  const halfWidth = Math.min(free.x, Math.max(FLAT_HALF_WIDTH_EM, free.y * MAX_WIDTH_RATIO));
  if (count <= 2)
    return (count === 1 ? [0] : [-1, 1]).map((to) => ({ x: width / 2 + to * halfWidth, y }));
  const halfHeight = Math.min(free.y, halfWidth * MAX_HEIGHT_RATIO) / 2;
  const angles = range(count).map((i) => (2 * Math.PI * i) / count - Math.PI / 2);
  const toX = stretch(angles.map(Math.cos), width / 2 - halfWidth, width / 2 + halfWidth);
  const toY = stretch(angles.map(Math.sin), y - halfHeight, y + halfHeight);
  return angles.map((angle) => ({ x: toX(Math.cos(angle)), y: toY(Math.sin(angle)) }));
}

/** Returns the linear function that maps the lowest value to `from`, and the highest value to `to`. */
function stretch(values: readonly number[], from: number, to: number): (value: number) => number {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return (value) => {
    const share = (value - low) / (high - low);
    return from * (1 - share) + to * share;
  };
}

/** The smallest distance between the centres of two neighbours. */
function shortestLink(points: readonly Point[]): number {
  return min(pairs(points, (a, b) => Math.hypot(a.x - b.x, a.y - b.y))) ?? Infinity;
}
