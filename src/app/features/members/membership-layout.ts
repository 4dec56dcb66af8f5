import {
  withoutNodes,
  type VoterChange,
  type NodeIds,
} from '../../../teaching/explain/members/voter-change.js';
import type {
  Box,
  StageGeometry,
  Point,
  NodeLabelBox,
  NodePlacement,
} from '../../diagrams/stage/geometry.js';
import { nodeRadiiFor, layOutStage } from '../../diagrams/stage/stage-layout.js';
import { layOutChangeColumns, CONFIG_TAG_SIZE_EM } from './change-columns-layout.js';

/** The layout of a cluster whose members can change, in px. */
export interface MembershipLayout extends StageGeometry {
  /** The box of each server's configuration tag. */
  readonly tags: ReadonlyMap<string, NodeLabelBox>;
  /** During a change: the boxes of the old and the new tally, with the corners of their outlines if those fit. */
  readonly sets: readonly { readonly head: Box; readonly outline: readonly Point[] | null }[];
  /** The free space above the servers that are in both sets, if there is any. */
  readonly overlapLabel: Box | null;
  readonly isLarge: boolean;
}

export interface ServerGrouping {
  readonly change: VoterChange | null;
  /** The servers outside the cluster, which are drawn on the right. */
  readonly outsiders: NodeIds;
  /** True if columns need no room for timers, clients and ballots. */
  readonly isCompact: boolean;
}

type Size = Pick<Box, 'width' | 'height'>;

/** The margin around the outlines, the padding inside them, and the offset of the new one. */
const [MARGIN_EM, PADDING_EM, OFFSET_EM] = [0.3, 0.4, 0.35];
/** The minimum size of a tally with its heading. */
const TALLY_SIZE_EM = { large: { width: 13, height: 6.3 }, small: { width: 9.4, height: 3.9 } };
/** The space and the disc of a server outside the cluster. */
const OUTSIDER_SIZE_EM = { width: 4.4, height: 5.6, disc: 1.45 };

/** Lays out the members on a ring or, during a change, in columns. */
export function layOutMembership(
  ids: NodeIds,
  size: Size,
  em: number,
  { change, outsiders, isCompact }: ServerGrouping,
): MembershipLayout {
  const rows = Math.max(1, Math.floor(size.height / em / OUTSIDER_SIZE_EM.height));
  const stripWidth = Math.ceil(outsiders.length / rows) * OUTSIDER_SIZE_EM.width * em;
  const hasStrip = stripWidth < size.width / 2 && outsiders.length < ids.length;
  const inner = { width: size.width - (hasStrip ? stripWidth : 0), height: size.height };
  const outsiderSpots = (hasStrip ? outsiders : []).map((id, i): NodePlacement => ({
    id,
    x: inner.width + (Math.floor(i / rows) + 0.5) * OUTSIDER_SIZE_EM.width * em,
    y:
      size.height / 2 +
      (((i % rows) - (Math.min(rows, outsiders.length) - 1) / 2) * OUTSIDER_SIZE_EM.height -
        CONFIG_TAG_SIZE_EM.height / 2) *
        em,
    labelBox: null,
    size: nodeRadiiFor(OUTSIDER_SIZE_EM.disc * em),
  }));
  const members = hasStrip ? withoutNodes(ids, outsiders) : ids;
  const main =
    change === null
      ? layOutRing(members, inner, em, 0)
      : layOutChange(members, inner, em, change, isCompact);
  return {
    ...main,
    ...size,
    spots: [...main.spots, ...outsiderSpots].toSorted(
      (a, b) => ids.indexOf(a.id) - ids.indexOf(b.id),
    ),
    tags: new Map([
      ...main.tags,
      ...outsiderSpots.map((spot) =>
        tagBelow(spot, (OUTSIDER_SIZE_EM.disc + 0.25) * em, OUTSIDER_SIZE_EM.width, em),
      ),
    ]),
  };
}

function tagBelow(
  { id, x, y }: NodePlacement,
  offset: number,
  width: number,
  em: number,
): readonly [string, NodeLabelBox] {
  return [
    id,
    {
      x: x - (width * em) / 2,
      y: y + offset,
      width: width * em,
      height: CONFIG_TAG_SIZE_EM.height * em,
      anchor: 'middle',
    },
  ];
}

/** The normal ring, below `top`. Tags lie at the bottom of each disc's ring. */
function layOutRing(
  ids: NodeIds,
  { width, height }: Size,
  em: number,
  top: number,
): MembershipLayout {
  const ring = layOutStage(
    ids,
    { width, height: Math.max(0, height - top - (top > 0 ? 0.7 * em : 0)) },
    em,
  );
  const shiftDown = <At extends Point>(at: At): At => ({ ...at, y: at.y + top });
  const spots = ring.spots.map((spot) => ({
    ...shiftDown(spot),
    labelBox: spot.labelBox && shiftDown(spot.labelBox),
  }));
  const half = (CONFIG_TAG_SIZE_EM.width * em) / 2;
  const clampToWidth = (spot: NodePlacement) => ({
    ...spot,
    x: Math.max(half, Math.min(width - half, spot.x)),
  });
  const tags = new Map(
    spots.map((spot) =>
      tagBelow(clampToWidth(spot), ring.disc - 0.1 * em, CONFIG_TAG_SIZE_EM.width, em),
    ),
  );
  return {
    ...ring,
    spots,
    centre: shiftDown(ring.centre),
    tags,
    sets: [],
    overlapLabel: null,
    isLarge: false,
  };
}

function layOutChange(
  ids: NodeIds,
  size: Size,
  em: number,
  change: VoterChange,
  isCompact: boolean,
): MembershipLayout {
  const [width, height] = [size.width / em, size.height / em];
  const isLarge = width >= 36 && height >= 25;
  const minTally = TALLY_SIZE_EM[isLarge ? 'large' : 'small'];
  const [right, bottom, tallyBottom] = [width - MARGIN_EM, height - MARGIN_EM, minTally.height];
  const edge = MARGIN_EM + PADDING_EM;
  const area = {
    x: edge,
    y: tallyBottom + OFFSET_EM + PADDING_EM / 2,
    width: width - 2 * edge,
    height: bottom - tallyBottom - 2 * OFFSET_EM - PADDING_EM,
  };
  // A configuration can name servers that the page does not see.
  const [old = [], next = []] = change.map((set) => set.filter((id) => ids.includes(id)));
  const columns =
    withoutNodes(ids, change.flat()).length === 0
      ? layOutChangeColumns(area, [old, next], isCompact)
      : null;
  const toPx = <AnyBox extends Box>(box: AnyBox): AnyBox => ({
    ...box,
    x: box.x * em,
    y: box.y * em,
    width: box.width * em,
    height: box.height * em,
  });
  const head = (from: number, to: number) =>
    toPx({ x: from, y: MARGIN_EM, width: to - from, height: tallyBottom - MARGIN_EM });
  const [oldHalf, newHalf] = [width / 2 - OFFSET_EM / 2, width / 2 + OFFSET_EM / 2];
  if (columns === null) {
    const sets = [head(MARGIN_EM, oldHalf), head(newHalf, right)].map((box) => ({
      head: box,
      outline: null,
    }));
    return { ...layOutRing(ids, size, em, tallyBottom * em), sets, isLarge };
  }

  const gap = columns.overlap[0] === columns.overlap[1] ? OFFSET_EM / 2 : 0;
  const clampX = (x: number) => Math.max(MARGIN_EM + OFFSET_EM, Math.min(right - OFFSET_EM, x));
  const [newFrom, oldTo] = [clampX(columns.overlap[0] + gap), clampX(columns.overlap[1] - gap)];
  // If the columns are too narrow for the tallies, each outline gets a tab of half the width for its own.
  const talliesFit = Math.min(newFrom - MARGIN_EM, right - oldTo) >= minTally.width;
  const [oldTab, newTab] = talliesFit ? [oldTo, newFrom] : [oldHalf, newHalf];
  const outline = (outer: number, tab: number, inner: number, shift: number) =>
    [
      { x: outer, y: MARGIN_EM + (talliesFit ? shift * 0.7 : 0) },
      { x: tab, y: MARGIN_EM + (talliesFit ? shift * 0.7 : 0) },
      ...(talliesFit ? [] : [tab, inner].map((x) => ({ x, y: tallyBottom + shift }))),
      ...[inner, outer].map((x) => ({ x, y: bottom - OFFSET_EM + shift })),
    ].map(({ x, y }) => ({ x: x * em, y: y * em }));
  const { level, disc, positions } = columns;
  return {
    ...size,
    em,
    level,
    ...nodeRadiiFor(disc * em),
    spots: positions.map(({ id, x, y, seat }) => ({
      id,
      x: x * em,
      y: y * em,
      labelBox: seat && toPx(seat),
    })),
    centre: { x: size.width / 2, y: area.y * em },
    header: head(MARGIN_EM, right),
    tags: new Map(positions.map(({ id, tag }) => [id, toPx(tag)])),
    sets: [
      {
        head: head(MARGIN_EM, Math.min(oldTab, newTab)),
        outline: outline(MARGIN_EM, oldTab, oldTo, 0),
      },
      {
        head: head(Math.max(oldTab, newTab), right),
        outline: outline(right, newTab, newFrom, OFFSET_EM),
      },
    ],
    overlapLabel: talliesFit && gap === 0 ? head(newFrom, oldTo) : null,
    isLarge,
  };
}

export const boxToStyle = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });
