import type { NodeId } from '../../../core/raft/node.js';
import type {
  Annotation,
  Highlight,
  LogDiagramCellRef,
} from '../../../teaching/annotations/annotation-types.js';

/**
 * A position in a log row, with the symbol drawn there. A `dot` marks the other value of a comparison. A `hollow` tick
 * marks a copy of an entry while the counted copies are not enough to commit it.
 */
export interface CheckSymbolPosition extends LogDiagramCellRef {
  readonly sign: 'tick' | 'hollow' | 'cross' | 'dot';
}

/** The parts of the logs that an annotation uses. */
interface AnnotationPlaces {
  /** Positions that get a yellow background and a symbol, and are joined by a line. */
  readonly signs: readonly CheckSymbolPosition[];
  /** Positions that get only a yellow background. */
  readonly spots?: readonly LogDiagramCellRef[];
  /** The entries of a consistency check, which get a frame. No line joins them, because it would cross other logs. */
  readonly frames?: readonly CheckSymbolPosition[];
  /** Columns that must not be collapsed. */
  readonly columns: readonly LogDiagramCellRef['column'][];
}

type AnnotationByKind = {
  readonly [Kind in Annotation['kind']]: Annotation & { readonly kind: Kind };
};

/** Handles annotations that are drawn on the stage, and so use no part of the logs. */
const drawnOnStage: (
  annotation: AnnotationByKind['ring' | 'crown' | 'tally'],
) => AnnotationPlaces = () => ({
  signs: [],
  columns: [],
});

/** Handles annotations that `log-row.tsx` draws by animating an entry or a pointer. */
const drawnByRow = (
  annotation: AnnotationByKind['land' | 'fill' | 'next-index'],
): AnnotationPlaces => ({
  signs: [],
  columns: [annotation.kind === 'next-index' ? annotation.index : annotation.to],
});

/** How each kind of annotation is drawn. `rows` lists the servers from top to bottom. */
const ANNOTATION_PLACES: {
  readonly [Kind in Annotation['kind']]: (
    annotation: AnnotationByKind[Kind],
    rows: readonly NodeId[],
  ) => AnnotationPlaces;
} = {
  spot: (annotation) => ({ signs: [], spots: [annotation], columns: [annotation.column] }),
  ring: drawnOnStage,
  crown: drawnOnStage,
  tally: drawnOnStage,
  land: drawnByRow,
  fill: drawnByRow,
  'next-index': drawnByRow,
  compare({ node, column, other, passes, logEnds }) {
    // The ballot is the reason for refusing another candidate. A cross would make the ballot itself look invalid.
    if (column === 'vote') return { signs: [], spots: [{ node, column }], columns: [column] };
    // Two empty logs have nothing to point at.
    if (passes && logEnds?.own.index === 0 && logEnds.candidate.index === 0)
      return { signs: [], columns: [] };
    const verdict = passes ? 'tick' : 'cross';
    const own: CheckSymbolPosition = { node, column, sign: passes === null ? 'dot' : verdict };
    const both = other === null ? [own] : [{ ...other, sign: 'dot' } as const, own];
    const columns = both.map((place) => place.column);
    const isConsistencyCheck = typeof column === 'number' && logEnds === undefined;
    return isConsistencyCheck ? { signs: [], frames: both, columns } : { signs: both, columns };
  },
  contradiction: ({ places, acts }) => ({
    signs: places.map(({ node, column }) => ({ node, column, sign: 'cross' })),
    columns: [
      ...places.map(({ column }) => column),
      ...acts.flatMap((act) => ('index' in act ? act.index : [])),
    ],
  }),
  count: ({ column, counted, isEnough }, rows) => ({
    signs: rows
      .filter((node) => counted.includes(node))
      .map((node) => ({ node, column, sign: isEnough ? 'tick' : 'hollow' })),
    columns: [column],
  }),
  strike: ({ index }) => ({ signs: [], columns: [index] }),
};

export function annotationSymbolPositions<Kind extends Annotation['kind']>(
  annotation: AnnotationByKind[Kind] & { readonly kind: Kind },
  rows: readonly NodeId[],
): AnnotationPlaces {
  const kind: Kind = annotation.kind;
  return ANNOTATION_PLACES[kind](annotation, rows);
}

/** Returns the log indexes that a highlight refers to. Long logs keep them unfolded. */
export function annotatedIndexesOf({ events }: Highlight): readonly number[] {
  const columns = events
    .flatMap(({ annotations }) => annotations)
    .flatMap((annotation) => annotationSymbolPositions(annotation, []).columns);
  return columns.filter((column) => typeof column === 'number');
}
