import { greatest, max, min } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import { contradictionOf } from '../../../teaching/annotations/contradiction-annotations.js';
import type {
  Highlight,
  AnnotatedEvent,
  LogDiagramCellRef,
} from '../../../teaching/annotations/annotation-types.js';
import type { Box, Point } from '../stage/geometry.js';
import { findColumn, indexRangePixelBounds, type LogColumns } from './log-columns.js';
import {
  annotationSymbolPositions,
  type CheckSymbolPosition,
} from '../subject/annotation-places.js';
import type { RowLayout } from './row-layout.js';
import { isSameEvent } from '../../../teaching/annotations/same-event.js';

/** The horizontal extent of a column, in px from the left of the rows. */
export interface ColumnSpan {
  readonly left: number;
  readonly width: number;
}

/** Everything that decides where the parts of the rows are. */
export interface LogGeometry {
  /** The servers, in the order of their rows, with the last indexes of their snapshots and of their logs. */
  readonly logs: readonly {
    readonly node: NodeId;
    readonly start: number;
    readonly length: number;
  }[];
  readonly rows: RowLayout;
  readonly columns: LogColumns;
  readonly spans: Readonly<Record<'term' | 'vote' | 'cells' | 'row', ColumnSpan>>;
  readonly em: number;
}

/** A tick, cross or dot at the edge of a cell, term or vote. */
export interface CheckSymbolBadge extends Point {
  readonly sign: CheckSymbolPosition['sign'];
  readonly radius: number;
}

/** The shapes of one event's annotations, in px. */
interface DrawnAnnotations {
  readonly spots: readonly Box[];
  /** The entries that a follower has just stored. */
  readonly gains: readonly Box[];
  /** The entries of a consistency check. */
  readonly frames: readonly Box[];
  /** Compared slots that have no entry. */
  readonly emptySlots: readonly Box[];
  readonly lines: readonly (readonly Point[])[];
  readonly badges: readonly CheckSymbolBadge[];
}

export interface PlacedHighlight {
  readonly checkedColumn: Box | null;
  /** The annotations of each event, with its number. Only those of the latest event are animated. */
  readonly events: readonly (DrawnAnnotations & {
    readonly event: number;
    readonly isLatest: boolean;
  })[];
}

/** The most comparisons at one log index that are drawn individually. Any more are drawn as a single yellow column. */
const MAX_JOINED_CHECKS = 3;
const BADGE_RADIUS_EM = { most: 0.46, least: 0.36, dot: 0.22 } as const;
/** A badge rises by less than half the gap between two rows, so that it stays nearer to its own cell. */
const BADGE_LIFT = { mostEm: 0.22, shareOfGap: 0.4 } as const;
const [BALLOT_WIDTH_EM, EMPTY_LOG_WIDTH_EM] = [2.1, 1.3];
/** How far a yellow background extends above and below its cell, in px, if the rows are far enough apart. */
const SPOT_MARGIN_PX = 3;

/**
 * Returns the box of a server's cell, term or vote, or null if it is not drawn. A sliver represents an empty log.
 */
function boxOf({ node, column }: LogDiagramCellRef, geometry: LogGeometry): Box | null {
  const { logs, rows, columns, spans, em } = geometry;
  const row = logs.findIndex((log) => log.node === node);
  // The logs have no width before their first layout, and while they are hidden.
  if (row < 0 || spans.cells.width === 0 || columns.x(1) === 0) return null;
  if (typeof column !== 'number' && spans[column].width === 0) return null;
  const vertical = { y: row * rows.row + (rows.row - rows.cell) / 2, height: rows.cell };
  if (column === 'term') return { x: spans.term.left, width: spans.term.width, ...vertical };
  if (column === 'vote') {
    const width = BALLOT_WIDTH_EM * em;
    return { x: spans.vote.left + (spans.vote.width - width) / 2, width, ...vertical };
  }
  const index = Math.max(1, column);
  if (column === 0 && logs[row]?.length === 0)
    return {
      x: spans.cells.left,
      width: Math.min(columns.x(1), EMPTY_LOG_WIDTH_EM * em),
      ...vertical,
    };
  const range = findColumn(columns, index);
  if (range === undefined) return null;
  const { left, width } = indexRangePixelBounds(columns, range);
  return { x: spans.cells.left + left, width, ...vertical };
}

/** Returns the box of an outline. It surrounds a whole snapshot, because it would otherwise cut through its text. */
function frameBoxOf(place: LogDiagramCellRef, geometry: LogGeometry): Box | null {
  const { node, column } = place;
  const start = geometry.logs.find((log) => log.node === node)?.start ?? 0;
  if (typeof column !== 'number' || column < 1 || column > start) return boxOf(place, geometry);
  const last = boxOf({ node, column: start }, geometry);
  const { left } = geometry.spans.cells;
  return last && { ...last, x: left, width: last.x + last.width - left };
}

const rightMiddleOf = ({ x, y, width, height }: Box): Point => ({
  x: x + width,
  y: y + height / 2,
});

/**
 * A tick or a cross is just above the corner of its box, because a cell's text can reach almost to that corner. If the
 * top of the rows would cut it off, it moves to the right instead, unless another entry is there.
 */
function badgeAt(
  box: Box,
  sign: CheckSymbolBadge['sign'],
  { em, rows, logs, columns, spans }: LogGeometry,
): CheckSymbolBadge {
  const point = rightMiddleOf(box);
  if (sign === 'dot') return { ...point, sign, radius: BADGE_RADIUS_EM.dot * em };
  const radius = Math.max(
    BADGE_RADIUS_EM.least * em,
    Math.min(BADGE_RADIUS_EM.most * em, box.width / 3),
  );
  const lift = Math.min(BADGE_LIFT.mostEm * em, BADGE_LIFT.shareOfGap * (rows.row - rows.cell));
  if (box.y - lift >= radius) return { x: point.x, y: box.y - lift, sign, radius };
  const isAtEnd = point.x + lift >= spans.cells.left + columns.x(logs[0]?.length ?? 0);
  return { x: point.x + (isAtEnd ? BADGE_LIFT.mostEm * em : 0), y: box.y, sign, radius };
}

/** Returns the points of a line that joins two badges. Its vertical part follows the one that is further right. */
function lineBetween(start: Point, end: Point): readonly Point[] {
  const x = Math.max(start.x, end.x);
  return [start, { x, y: start.y }, { x, y: end.y }, end];
}

const comparedIndexesOf = ({ events }: Highlight): readonly number[] =>
  events.flatMap(({ annotations }) =>
    annotations.flatMap((annotation) =>
      annotation.kind === 'compare' &&
      typeof annotation.column === 'number' &&
      annotationSymbolPositions(annotation, []).signs.length > 0
        ? [annotation.column]
        : [],
    ),
  );

/** The yellow column that replaces the spots and lines of many checks at one index; null if there are few. */
function checkedColumnOf(highlight: Highlight, geometry: LogGeometry): Box | null {
  const indexes = comparedIndexesOf(highlight);
  if (indexes.length <= MAX_JOINED_CHECKS || min(indexes) !== max(indexes)) return null;
  const { logs, rows } = geometry;
  const box = boxOf({ node: logs[0]?.node ?? '', column: indexes[0] ?? 0 }, geometry);
  return box && { x: box.x - 2, width: box.width + 4, y: 0, height: logs.length * rows.row };
}

/**
 * Positions the annotations that an event draws on the logs. Annotations that move an entry are omitted, because the
 * log row renders them.
 */
function placeAnnotations(event: AnnotatedEvent, geometry: LogGeometry): DrawnAnnotations {
  // If there is a contradiction, draw only that, because the verdicts would not explain any other annotation.
  const contradiction = contradictionOf(event);
  const annotations = contradiction ? [contradiction] : event.annotations;
  const { logs } = geometry;
  const isEmpty = ({ node, column }: LogDiagramCellRef) =>
    typeof column === 'number' &&
    Math.max(1, column) > (logs.find((log) => log.node === node)?.length ?? 0);
  const rows = logs.map(({ node }) => node);
  const places = annotations.map((annotation) => annotationSymbolPositions(annotation, rows));
  const withBox = (findBox: typeof boxOf) => (place: CheckSymbolPosition) => {
    const box = findBox(place, geometry);
    return box === null ? [] : [{ ...place, box }];
  };
  const placed = places.map(({ signs }) => signs.flatMap(withBox(boxOf)));
  const all = placed.flat();
  const framed = places.flatMap(({ frames = [] }) => frames.flatMap(withBox(frameBoxOf)));
  const plainSpots = places.flatMap(({ spots = [] }) =>
    spots.flatMap((place) => boxOf(place, geometry) ?? []),
  );
  // A cell gets at most one added outline.
  const isUnframed = ({ x, y }: Box): boolean =>
    !framed.some(({ box }) => box.x === x && box.y === y);
  const margin = Math.min(SPOT_MARGIN_PX, (geometry.rows.row - geometry.rows.cell) / 2 - 1);
  const withMargin = (box: Box): Box => ({
    ...box,
    y: box.y - margin,
    height: box.height + 2 * margin,
  });
  return {
    spots: [...all.map(({ box }) => box), ...plainSpots].filter(isUnframed).map(withMargin),
    gains: contradiction ? [] : gainedBoxesOf(event, geometry).map(withMargin),
    frames: framed.map(({ box }) => box),
    emptySlots: [...all, ...framed].filter(isEmpty).map(({ box }) => box),
    lines: placed.flatMap((chain) => {
      const badges = chain.map(({ box, sign }) => badgeAt(box, sign, geometry));
      const [first, last] = [badges[0], badges.at(-1)];
      return first && last && first !== last ? [lineBetween(first, last)] : [];
    }),
    badges: [...all, ...framed.filter(({ sign }) => sign !== 'dot')].map(({ box, sign }) =>
      badgeAt(box, sign, geometry),
    ),
  };
}

function gainedBoxesOf(
  { annotations, exchange }: AnnotatedEvent,
  geometry: LogGeometry,
): readonly Box[] {
  return annotations.flatMap((annotation) => {
    if (annotation.kind !== 'land' || exchange?.path !== '/append_entries') return [];
    const { node, from, to } = annotation;
    // An entry that the follower has compacted in the same event is not new.
    const isNew = node === exchange.to && from > exchange.request.prevLogIndex;
    const [first, last] = [from, to].map((column) => boxOf({ node, column }, geometry));
    return isNew && first && last ? { ...first, width: last.x + last.width - first.x } : [];
  });
}

export function placeHighlight(highlight: Highlight, geometry: LogGeometry): PlacedHighlight {
  return {
    checkedColumn: checkedColumnOf(highlight, geometry),
    events: highlight.events.map((annotated) => ({
      ...placeAnnotations(annotated, geometry),
      event: annotated.after.events,
      isLatest: isSameEvent(annotated, highlight.latest),
    })),
  };
}

/** Lists the outlined empty slots of a row, in px from its first cell. Returns undefined if it has none. */
export function emptySlotsInRow(
  highlight: PlacedHighlight | null,
  row: number,
  { rows, spans }: LogGeometry,
): readonly ColumnSpan[] | undefined {
  const slots = (highlight?.events ?? [])
    .flatMap(({ emptySlots }) => emptySlots)
    .filter(({ y }) => Math.floor(y / rows.row) === row)
    .map(({ x, width }) => ({ left: x - spans.cells.left, width }));
  return slots.length === 0 ? undefined : slots;
}

/** Returns the widest part of a span that none of the `taken` spans covers. */
export function widestFreePart(whole: ColumnSpan, taken: readonly ColumnSpan[]): ColumnSpan {
  const endOf = ({ left, width }: ColumnSpan): number => left + width;
  const parts = [whole.left, ...taken.map(endOf)].map((start) => {
    const left = Math.max(whole.left, start);
    const ends = taken.filter((one) => endOf(one) > left).map((one) => one.left);
    return { left, width: Math.max(0, Math.min(endOf(whole), ...ends) - left) };
  });
  return greatest(parts, ({ width }) => width) ?? whole;
}

/** Returns the badges of the next row that rise into the gap under a row, in px from its first cell. */
export function badgesUnderRow(
  highlight: PlacedHighlight | null,
  row: number,
  { rows, spans }: LogGeometry,
): readonly ColumnSpan[] | undefined {
  const halfGap = (rows.row - rows.cell) / 2;
  const badges = (highlight?.events ?? [])
    .flatMap((event) => event.badges)
    .filter(({ y }) => Math.abs(y - (row + 1) * rows.row) <= halfGap)
    .map(({ x, radius }) => ({ left: x - radius - spans.cells.left, width: 2 * radius }));
  return badges.length === 0 ? undefined : badges;
}
