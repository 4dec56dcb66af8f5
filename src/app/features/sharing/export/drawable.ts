/** A colour that every program supports, and its opacity from 0 to 1. */
export interface PaintColor {
  readonly color: string;
  readonly opacity: number;
}

/** The visible area of a drawable, in px of the picture; null if all of it is visible. */
export type ClipRect = readonly [left: number, top: number, right: number, bottom: number] | null;

/** SVG path data, and its transform as `a b c d e f` of an SVG matrix. */
export interface DrawablePath {
  readonly kind: 'path';
  readonly path: string;
  readonly matrix: readonly number[];
  readonly fill: PaintColor | null;
  readonly stroke: PaintColor | null;
  readonly width: number;
  readonly dashes: readonly number[];
  readonly join: CanvasLineJoin;
  readonly cap: CanvasLineCap;
  readonly fillRule: CanvasFillRule;
  readonly clip: ClipRect;
}

/** A line of text. `x` is its start, middle or end, depending on the anchor; `y` is its baseline. */
export interface DrawableTextLine {
  readonly kind: 'text';
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly runs: readonly StyledTextRun[];
  readonly clip: ClipRect;
}

/** Text with one font and colour, from `x` to `end`. */
export interface StyledTextRun {
  readonly text: string;
  readonly x: number;
  readonly end: number;
  readonly family: string;
  /** The font size, in px. */
  readonly size: number;
  readonly weight: number;
  readonly spacing: number;
  readonly paint: PaintColor;
}

export type Drawable = DrawablePath | DrawableTextLine;

export const DEFAULT_PATH_STYLE = {
  kind: 'path',
  matrix: [1, 0, 0, 1, 0, 0],
  fill: null,
  stroke: null,
  width: 0,
  dashes: [],
  join: 'miter',
  cap: 'butt',
  fillRule: 'nonzero',
} as const;
