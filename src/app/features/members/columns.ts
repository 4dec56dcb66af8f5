import { cross, greatest, range, sum } from 'd3';
import { without, type Change, type Ids } from '../../../teaching/explain/members/change.js';
import {
  meet,
  type Box,
  type Level,
  type Point,
  type Seat,
} from '../../diagrams/stage/geometry.js';
import { apart, LOOKS, REACH, type Look } from '../../diagrams/stage/places.js';

/* All lengths in this file are in em. */
/** The tag that shows which configuration a server uses. */
export const TAG = { width: 5.4, height: 1.65 };
/** Minimum gap between columns, where an outline runs, and between a ring and its text. */
const [BETWEEN, BESIDE] = [0.7, 0.25];
/** The largest radius of a disc, with a node label and without. */
const [LARGEST, LARGEST_BARE] = [2.4, 3.1];

interface Place extends Point {
  readonly id: string;
  readonly seat: Seat | null;
  readonly tag: Seat;
}

export interface Columns {
  readonly level: Level | null;
  readonly disc: number;
  readonly places: readonly Place[];
  /** The horizontal range of the servers that stay, where the two outlines overlap. */
  readonly both: readonly [left: number, right: number];
}

export function zonesOf([old, next]: Change): readonly [Ids, Ids, Ids] {
  return [without(old, next), old.filter((id) => next.includes(id)), without(next, old)];
}

/** Places servers that leave on the left and those that join on the right, in as much detail as fits; null if none does. */
export function columnsIn(room: Box, change: Change, isBare: boolean): Columns | null {
  const zones = zonesOf(change);
  const splits = cross([2, 1, 3], [true, false], (rows, isShortFirst) =>
    zones.map((ids) => split(ids, rows, isShortFirst)),
  );
  for (const look of LOOKS.filter(({ door, level }) => !door && !(isBare && level)).slice(0, -1)) {
    const tries = cross(splits, [true, false]).flatMap(([columns, isStacked]) =>
      range(look.disc, isBare ? LARGEST_BARE : LARGEST, 0.15).flatMap(
        (disc) => placed(room, columns, look, disc, isStacked) ?? [],
      ),
    );
    const best = greatest(tries, worthOf);
    if (best !== undefined) return best;
  }
  return null;
}

function split(ids: Ids, rows: number, isShortFirst: boolean): readonly Ids[] {
  const first = isShortFirst ? ((ids.length - 1) % rows) + 1 - rows : 0;
  return range(first, ids.length, rows)
    .map((i) => ids.slice(Math.max(0, i), i + rows))
    .filter(({ length }) => length > 0);
}

/** Large discs and long lanes are good; three servers in a line are not, since the middle one blocks a lane. */
function worthOf({ disc, places }: Columns): number {
  const inLine = places.filter((a) =>
    (['x', 'y'] as const).some(
      (axis) => places.filter((b) => Math.abs(a[axis] - b[axis]) < 1).length > 2,
    ),
  );
  const lane = Math.min(10, apart(places) - 2 * disc * REACH);
  return (disc ** 3 * lane) / (1 + inLine.length);
}

/**
 * A server alone in its column has its text below. Others have it on the outer side or, if `isStacked`, above and
 * below. Returns null if the layout does not fit.
 */
function placed(
  room: Box,
  zones: readonly (readonly Ids[])[],
  look: Look,
  disc: number,
  isStacked: boolean,
): Columns | null {
  const reach = disc * REACH;
  const text = { width: Math.max(TAG.width, look.seat[0]), height: TAG.height + look.seat[1] };
  const columns = zones.flat();
  const isUpright = ({ length }: Ids) => length === 1 || (isStacked && length === 2);
  const widths = columns.map((ids) =>
    isUpright(ids) ? Math.max(2 * reach, text.width) : 2 * reach + BESIDE + text.width,
  );
  const spare = room.width - sum(widths) - (columns.length - 1) * BETWEEN;
  if (spare < 0) return null;
  // The fraction of a gap that each margin gets. Node labels are mostly empty, so margins beside them can be smaller.
  const margin = look.level === null ? 0.5 : 0.2;
  const share = spare / (columns.length - 1 + 2 * margin);
  const leftOf = (i: number) =>
    room.x + share * margin + sum(widths.slice(0, i)) + i * (BETWEEN + share);
  const bottom = room.y + room.height;

  const places = columns.flatMap((ids, i) =>
    ids.map((id, row): Place => {
      const [left, width = 0] = [leftOf(i), widths[i]];
      const inset = isUpright(ids)
        ? reach + BESIDE + text.height
        : Math.max(reach, text.height / 2);
      const y =
        ids.length === 1
          ? Math.min(room.y + room.height / 2, bottom - inset)
          : room.y + inset + (Math.max(0, room.height - 2 * inset) * row) / (ids.length - 1);
      const at = (
        x: number,
        anchor: Seat['anchor'],
        from: number,
        tagAt: number,
        seatAt = tagAt + TAG.height,
      ) => {
        const box = { x: from, width: text.width, anchor };
        return {
          id,
          x,
          y,
          tag: { ...box, y: tagAt, height: TAG.height },
          seat: look.level && { ...box, y: seatAt, height: look.seat[1] },
        };
      };
      if (isUpright(ids)) {
        const [x, from] = [left + width / 2, left + (width - text.width) / 2];
        return row < ids.length - 1
          ? at(x, 'middle', from, room.y + look.seat[1], room.y)
          : at(x, 'middle', from, y + reach + BESIDE);
      }
      return 2 * i < columns.length - 1
        ? at(left + width - reach, 'end', left, y - text.height / 2)
        : at(left + reach, 'start', left + width - text.width, y - text.height / 2);
    }),
  );
  const isClear = places.every(
    (a) =>
      a.y - reach > room.y - 0.01 && places.every((b) => a === b || !meet(a.tag, b.seat ?? b.tag)),
  );
  if (!isClear || apart(places) - 2 * reach < look.apart) return null;
  const borderAt = (i: number) =>
    i === 0 ? -Infinity : i === columns.length ? Infinity : leftOf(i) - (BETWEEN + share) / 2;
  const [leaving = 0, staying = 0] = zones.map(({ length }) => length);
  return {
    level: look.level,
    disc,
    places,
    both: [borderAt(leaving), borderAt(leaving + staying)],
  };
}
