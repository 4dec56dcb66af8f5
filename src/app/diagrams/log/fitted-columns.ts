import { range, sum } from 'd3';
import { MEASURED_ENTRIES, type CellWidths } from './cell-layout.js';
import {
  CELL_WIDTH_EM,
  placeColumns,
  rangesBetween,
  singleIndex,
  type ImportantLogIndexes,
  type IndexRange,
  type LogColumns,
} from './log-columns.js';

/** What the entries need in order to be read. */
export interface ColumnNeeds {
  /** The indexes whose commands matter most, the most important first. */
  readonly featured: readonly number[];
  /** The indexes of the entries under discussion, which get room before any other. */
  readonly discussed: readonly number[];
  readonly widthsAt: (index: number) => CellWidths;
}

/** Asks that some indexes get columns of their own, each with at least a width in em. All get it, or none does. */
type WidthRequest = readonly (readonly [index: number, widthEm: number])[];

/** Up to this many entries are all shown whole if they fit, even if their terms then have no room. */
const SHORT_LOG_LENGTH = 6;
/**
 * In em: the smallest width of collapsed entries, their width with a word such as "2 more", the smallest width of a
 * snapshot, and the padding around a command.
 */
const ROOM_EM = { fold: 2.3, foldWithWord: 3.8, snapshot: 3.5, padding: 0.8 } as const;

/**
 * Lays out columns of different widths, for logs whose commands do not fit otherwise. It starts with as many entries collapsed as
 * possible, and then grants requests for room in order of importance while they fit into `width` px.
 */
export function layOutFittedColumns(
  landmarks: ImportantLogIndexes,
  needs: ColumnNeeds,
  width: number,
  em: number,
): LogColumns {
  const { length, compacted, pinned, breaks } = landmarks;
  const roomEm = width / em;
  let granted = new Map<number, number>(pinned.map((index) => [index, 0]));
  let extraEdges: readonly number[] = [];
  let foldEm: number = ROOM_EM.fold;

  const rangesOf = (widths: typeof granted, edges: readonly number[]) =>
    rangesBetween(landmarks, [...edges, ...[...widths.keys()].flatMap((i) => [i - 1, i])]);
  function widthOf({ from, to }: IndexRange, widths: typeof granted): number {
    if (to <= compacted) return ROOM_EM.snapshot;
    return from < to ? foldEm : Math.max(CELL_WIDTH_EM.min, widths.get(to) ?? 0);
  }
  function grantIfFits(request: WidthRequest, edges = extraEdges): boolean {
    const widths = new Map(granted);
    for (const [index, widthEm] of request)
      widths.set(index, Math.max(widthEm, widths.get(index) ?? 0));
    const fits = sum(rangesOf(widths, edges), (column) => widthOf(column, widths)) <= roomEm;
    if (fits) [granted, extraEdges] = [widths, edges];
    return fits;
  }

  const { featured, discussed, widthsAt } = needs;
  for (const index of discussed) grantIfFits([[index, widthsAt(index).command]]);
  const paddedWidthAt = (index: number) => widthsAt(index).entry + ROOM_EM.padding;
  const newestFirst = range(length, Math.max(compacted, length - MEASURED_ENTRIES), -1);
  const isShortAndWhole =
    newestFirst.length <= SHORT_LOG_LENGTH &&
    grantIfFits(newestFirst.map((index) => [index, widthsAt(index).command]));
  function grantToFeatured(detail: keyof CellWidths): void {
    for (const index of isShortAndWhole ? newestFirst : featured)
      grantIfFits([[index, widthsAt(index)[detail]]]);
  }
  grantToFeatured('value');
  foldEm = ROOM_EM.foldWithWord;
  if (!grantIfFits([])) foldEm = ROOM_EM.fold;
  grantToFeatured('command');
  grantToFeatured('entry');
  grantIfFits(newestFirst.map((index) => [index, widthsAt(index).entry]));
  for (const edge of breaks) grantIfFits([], [...extraEdges, edge]);
  for (const index of newestFirst) if (!grantIfFits([[index, paddedWidthAt(index)]])) break;

  // The columns share the rest of the room. What they cannot use becomes empty columns.
  const ranges = rangesOf(granted, extraEdges);
  function growthOf(column: IndexRange): number {
    const wanted =
      column.from === column.to
        ? Math.max(CELL_WIDTH_EM.max, paddedWidthAt(column.to))
        : ROOM_EM.foldWithWord;
    return wanted - widthOf(column, granted);
  }
  const restEm = Math.max(0, roomEm - sum(ranges, (column) => widthOf(column, granted)));
  const growthEm = sum(ranges, growthOf);
  const share = restEm < growthEm ? restEm / growthEm : 1;
  const emptyCount = Math.max(0, Math.round((restEm - growthEm) / CELL_WIDTH_EM.max));
  const columns = placeColumns(
    [...ranges, ...range(length + 1, length + emptyCount + 1).map(singleIndex)],
    (column) =>
      column.from > length
        ? (restEm - growthEm) / emptyCount
        : widthOf(column, granted) + share * growthOf(column),
    width,
  );
  const isCrowded = newestFirst.some((index) => (granted.get(index) ?? 0) < widthsAt(index).entry);
  return { ...columns, isCrowded };
}
