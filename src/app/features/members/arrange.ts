import { without, type Change, type Ids } from '../../../teaching/explain/members/change.js';
import type { Box, Geometry, Point, Seat, Spot } from '../../diagrams/stage/geometry.js';
import { around, layOut } from '../../diagrams/stage/lay-out.js';
import { columnsIn, TAG } from './columns.js';

/** The layout of a cluster whose members can change, in px. */
export interface Arranged extends Geometry {
  /** The box of each server's configuration tag. */
  readonly tags: ReadonlyMap<string, Seat>;
  /** During a change: the boxes of the old and the new tally, with the corners of their outlines if those fit. */
  readonly sets: readonly { readonly head: Box; readonly outline: readonly Point[] | null }[];
  /** The free space above the servers that are in both sets, if there is any. */
  readonly both: Box | null;
  readonly isLarge: boolean;
}

export interface Grouping {
  readonly change: Change | null;
  /** The servers outside the cluster, which are drawn on the right. */
  readonly aside: Ids;
  /** True if columns need no room for timers, clients and ballots. */
  readonly isBare: boolean;
}

type Size = Pick<Box, 'width' | 'height'>;

/** The margin around the outlines, the padding inside them, and the offset of the new one. */
const [MARGIN, PAD, SHIFT] = [0.3, 0.4, 0.35];
/** The minimum size of a tally with its heading. */
const HEAD = { large: { width: 13, height: 6.3 }, small: { width: 9.4, height: 3.9 } };
/** The space and the disc of a server outside the cluster. */
const OUTSIDE = { width: 4.4, height: 5.6, disc: 1.45 };

/** Lays out the members on a ring or, during a change, in columns. */
export function arrange(
  ids: Ids,
  size: Size,
  em: number,
  { change, aside, isBare }: Grouping,
): Arranged {
  const rows = Math.max(1, Math.floor(size.height / em / OUTSIDE.height));
  const strip = Math.ceil(aside.length / rows) * OUTSIDE.width * em;
  const isApart = strip < size.width / 2 && aside.length < ids.length;
  const inner = { width: size.width - (isApart ? strip : 0), height: size.height };
  const outside = (isApart ? aside : []).map((id, i): Spot => ({
    id,
    x: inner.width + (Math.floor(i / rows) + 0.5) * OUTSIDE.width * em,
    y:
      size.height / 2 +
      (((i % rows) - (Math.min(rows, aside.length) - 1) / 2) * OUTSIDE.height - TAG.height / 2) *
        em,
    seat: null,
    size: around(OUTSIDE.disc * em),
  }));
  const members = isApart ? without(ids, aside) : ids;
  const main =
    change === null ? onRing(members, inner, em, 0) : inChange(members, inner, em, change, isBare);
  return {
    ...main,
    ...size,
    spots: [...main.spots, ...outside].toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id)),
    tags: new Map([
      ...main.tags,
      ...outside.map((spot) => tagBelow(spot, (OUTSIDE.disc + 0.25) * em, OUTSIDE.width, em)),
    ]),
  };
}

function tagBelow(
  { id, x, y }: Spot,
  by: number,
  width: number,
  em: number,
): readonly [string, Seat] {
  return [
    id,
    {
      x: x - (width * em) / 2,
      y: y + by,
      width: width * em,
      height: TAG.height * em,
      anchor: 'middle',
    },
  ];
}

/** The normal ring, below `top`. Tags lie at the bottom of each disc's ring. */
function onRing(ids: Ids, { width, height }: Size, em: number, top: number): Arranged {
  const ring = layOut(
    ids,
    { width, height: Math.max(0, height - top - (top > 0 ? 0.7 * em : 0)) },
    em,
  );
  const down = <At extends Point>(at: At): At => ({ ...at, y: at.y + top });
  const spots = ring.spots.map((spot) => ({ ...down(spot), seat: spot.seat && down(spot.seat) }));
  const half = (TAG.width * em) / 2;
  const inView = (spot: Spot) => ({ ...spot, x: Math.max(half, Math.min(width - half, spot.x)) });
  const tags = new Map(
    spots.map((spot) => tagBelow(inView(spot), ring.disc - 0.1 * em, TAG.width, em)),
  );
  return { ...ring, spots, centre: down(ring.centre), tags, sets: [], both: null, isLarge: false };
}

function inChange(ids: Ids, size: Size, em: number, change: Change, isBare: boolean): Arranged {
  const [width, height] = [size.width / em, size.height / em];
  const isLarge = width >= 36 && height >= 25;
  const least = HEAD[isLarge ? 'large' : 'small'];
  const [right, bottom, neck] = [width - MARGIN, height - MARGIN, least.height];
  const edge = MARGIN + PAD;
  const room = {
    x: edge,
    y: neck + SHIFT + PAD / 2,
    width: width - 2 * edge,
    height: bottom - neck - 2 * SHIFT - PAD,
  };
  // A configuration can name servers that the page does not see.
  const [old = [], next = []] = change.map((set) => set.filter((id) => ids.includes(id)));
  const columns =
    without(ids, change.flat()).length === 0 ? columnsIn(room, [old, next], isBare) : null;
  const inPx = <Some extends Box>(box: Some): Some => ({
    ...box,
    x: box.x * em,
    y: box.y * em,
    width: box.width * em,
    height: box.height * em,
  });
  const head = (from: number, to: number) =>
    inPx({ x: from, y: MARGIN, width: to - from, height: neck - MARGIN });
  const [oldHalf, newHalf] = [width / 2 - SHIFT / 2, width / 2 + SHIFT / 2];
  if (columns === null) {
    const sets = [head(MARGIN, oldHalf), head(newHalf, right)].map((box) => ({
      head: box,
      outline: null,
    }));
    return { ...onRing(ids, size, em, neck * em), sets, isLarge };
  }

  const gap = columns.both[0] === columns.both[1] ? SHIFT / 2 : 0;
  const within = (x: number) => Math.max(MARGIN + SHIFT, Math.min(right - SHIFT, x));
  const [newFrom, oldTo] = [within(columns.both[0] + gap), within(columns.both[1] - gap)];
  // If the columns are too narrow for the tallies, each outline gets a tab of half the width for its own.
  const isPlain = Math.min(newFrom - MARGIN, right - oldTo) >= least.width;
  const [oldTab, newTab] = isPlain ? [oldTo, newFrom] : [oldHalf, newHalf];
  const outline = (outer: number, tab: number, inner: number, shift: number) =>
    [
      { x: outer, y: MARGIN + (isPlain ? shift * 0.7 : 0) },
      { x: tab, y: MARGIN + (isPlain ? shift * 0.7 : 0) },
      ...(isPlain ? [] : [tab, inner].map((x) => ({ x, y: neck + shift }))),
      ...[inner, outer].map((x) => ({ x, y: bottom - SHIFT + shift })),
    ].map(({ x, y }) => ({ x: x * em, y: y * em }));
  const { level, disc, places } = columns;
  return {
    ...size,
    em,
    level,
    ...around(disc * em),
    spots: places.map(({ id, x, y, seat }) => ({
      id,
      x: x * em,
      y: y * em,
      seat: seat && inPx(seat),
    })),
    centre: { x: size.width / 2, y: room.y * em },
    header: head(MARGIN, right),
    tags: new Map(places.map(({ id, tag }) => [id, inPx(tag)])),
    sets: [
      { head: head(MARGIN, Math.min(oldTab, newTab)), outline: outline(MARGIN, oldTab, oldTo, 0) },
      {
        head: head(Math.max(oldTab, newTab), right),
        outline: outline(right, newTab, newFrom, SHIFT),
      },
    ],
    both: isPlain && gap === 0 ? head(newFrom, oldTo) : null,
    isLarge,
  };
}

export const styleOf = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });
