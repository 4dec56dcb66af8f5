import { cross, greatest, range, sum } from 'd3';
import {
  withoutNodes,
  type VoterChange,
  type NodeIds,
} from '../../../teaching/explain/members/voter-change.js';
import {
  boxesCollide,
  type Box,
  type LabelDetailLevel,
  type Point,
  type NodeLabelBox,
} from '../../diagrams/stage/geometry.js';
import {
  minPairDistance,
  RING_LAYOUT_OPTIONS,
  OUTER_RADIUS_RATIO,
  type RingLayoutOption,
} from '../../diagrams/stage/ring-placement.js';

/* All lengths in this file are in em. */
/** The tag that shows which configuration a server uses. */
export const CONFIG_TAG_SIZE_EM = { width: 5.4, height: 1.65 };
/** Minimum gap between columns, where an outline runs, and between a ring and its text. */
const [COLUMN_GAP, TEXT_GAP] = [0.7, 0.25];
/** The largest radius of a disc, with a node label and without. */
const [MAX_DISC, MAX_DISC_WITHOUT_LABEL] = [2.4, 3.1];

interface ServerPosition extends Point {
  readonly id: string;
  readonly seat: NodeLabelBox | null;
  readonly tag: NodeLabelBox;
}

export interface ChangeColumnsLayout {
  readonly level: LabelDetailLevel | null;
  readonly disc: number;
  readonly positions: readonly ServerPosition[];
  /** The horizontal range of the servers that stay, where the two outlines overlap. */
  readonly overlap: readonly [left: number, right: number];
}

export function leavingStayingJoining([old, next]: VoterChange): readonly [
  NodeIds,
  NodeIds,
  NodeIds,
] {
  return [withoutNodes(old, next), old.filter((id) => next.includes(id)), withoutNodes(next, old)];
}

/** Places servers that leave on the left and those that join on the right, in as much detail as fits; null if none does. */
export function layOutChangeColumns(
  area: Box,
  change: VoterChange,
  isCompact: boolean,
): ChangeColumnsLayout | null {
  const zones = leavingStayingJoining(change);
  const splits = cross([2, 1, 3], [true, false], (rows, isShortFirst) =>
    zones.map((ids) => splitIntoColumns(ids, rows, isShortFirst)),
  );
  for (const look of RING_LAYOUT_OPTIONS.filter(
    ({ hasArrow, level }) => !hasArrow && !(isCompact && level),
  ).slice(0, -1)) {
    const candidates = cross(splits, [true, false]).flatMap(([columns, isStacked]) =>
      range(look.disc, isCompact ? MAX_DISC_WITHOUT_LABEL : MAX_DISC, 0.15).flatMap(
        (disc) => tryLayout(area, columns, look, disc, isStacked) ?? [],
      ),
    );
    const best = greatest(candidates, scoreLayout);
    if (best !== undefined) return best;
  }
  return null;
}

function splitIntoColumns(ids: NodeIds, rows: number, isShortFirst: boolean): readonly NodeIds[] {
  const first = isShortFirst ? ((ids.length - 1) % rows) + 1 - rows : 0;
  return range(first, ids.length, rows)
    .map((i) => ids.slice(Math.max(0, i), i + rows))
    .filter(({ length }) => length > 0);
}

/** Large discs and long lanes are good; three servers in a line are not, since the middle one blocks a lane. */
function scoreLayout({ disc, positions }: ChangeColumnsLayout): number {
  const inLine = positions.filter((a) =>
    (['x', 'y'] as const).some(
      (axis) => positions.filter((b) => Math.abs(a[axis] - b[axis]) < 1).length > 2,
    ),
  );
  const lane = Math.min(10, minPairDistance(positions) - 2 * disc * OUTER_RADIUS_RATIO);
  return (disc ** 3 * lane) / (1 + inLine.length);
}

/**
 * A server alone in its column has its text below. Others have it on the outer side or, if `isStacked`, above and
 * below. Returns null if the layout does not fit.
 */
function tryLayout(
  area: Box,
  zones: readonly (readonly NodeIds[])[],
  look: RingLayoutOption,
  disc: number,
  isStacked: boolean,
): ChangeColumnsLayout | null {
  const reach = disc * OUTER_RADIUS_RATIO;
  const text = {
    width: Math.max(CONFIG_TAG_SIZE_EM.width, look.labelSize[0]),
    height: CONFIG_TAG_SIZE_EM.height + look.labelSize[1],
  };
  const columns = zones.flat();
  const isUpright = ({ length }: NodeIds) => length === 1 || (isStacked && length === 2);
  const widths = columns.map((ids) =>
    isUpright(ids) ? Math.max(2 * reach, text.width) : 2 * reach + TEXT_GAP + text.width,
  );
  const spareWidth = area.width - sum(widths) - (columns.length - 1) * COLUMN_GAP;
  if (spareWidth < 0) return null;
  // The fraction of a gap that each margin gets. Node labels are mostly empty, so margins beside them can be smaller.
  const margin = look.level === null ? 0.5 : 0.2;
  const extraGap = spareWidth / (columns.length - 1 + 2 * margin);
  const leftOf = (i: number) =>
    area.x + extraGap * margin + sum(widths.slice(0, i)) + i * (COLUMN_GAP + extraGap);
  const bottom = area.y + area.height;

  const positions = columns.flatMap((ids, i) =>
    ids.map((id, row): ServerPosition => {
      const [left, width = 0] = [leftOf(i), widths[i]];
      const inset = isUpright(ids)
        ? reach + TEXT_GAP + text.height
        : Math.max(reach, text.height / 2);
      const y =
        ids.length === 1
          ? Math.min(area.y + area.height / 2, bottom - inset)
          : area.y + inset + (Math.max(0, area.height - 2 * inset) * row) / (ids.length - 1);
      const positionAt = (
        x: number,
        anchor: NodeLabelBox['anchor'],
        from: number,
        tagAt: number,
        seatAt = tagAt + CONFIG_TAG_SIZE_EM.height,
      ) => {
        const box = { x: from, width: text.width, anchor };
        return {
          id,
          x,
          y,
          tag: { ...box, y: tagAt, height: CONFIG_TAG_SIZE_EM.height },
          seat: look.level && { ...box, y: seatAt, height: look.labelSize[1] },
        };
      };
      if (isUpright(ids)) {
        const [x, from] = [left + width / 2, left + (width - text.width) / 2];
        return row < ids.length - 1
          ? positionAt(x, 'middle', from, area.y + look.labelSize[1], area.y)
          : positionAt(x, 'middle', from, y + reach + TEXT_GAP);
      }
      return 2 * i < columns.length - 1
        ? positionAt(left + width - reach, 'end', left, y - text.height / 2)
        : positionAt(left + reach, 'start', left + width - text.width, y - text.height / 2);
    }),
  );
  const isClear = positions.every(
    (a) =>
      a.y - reach > area.y - 0.01 &&
      positions.every((b) => a === b || !boxesCollide(a.tag, b.seat ?? b.tag)),
  );
  if (!isClear || minPairDistance(positions) - 2 * reach < look.minGap) return null;
  const borderAt = (i: number) =>
    i === 0 ? -Infinity : i === columns.length ? Infinity : leftOf(i) - (COLUMN_GAP + extraGap) / 2;
  const [leaving = 0, staying = 0] = zones.map(({ length }) => length);
  return {
    level: look.level,
    disc,
    positions,
    overlap: [borderAt(leaving), borderAt(leaving + staying)],
  };
}
