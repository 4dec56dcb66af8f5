import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { LabelBox, Point } from './geometry.js';

/** The attributes that place an SVG text. */
export interface TextPosition extends Point {
  readonly textAnchor: LabelBox['anchor'];
}

/** The places of the lines about a server, in px. */
export interface CaptionLayout {
  readonly role: TextPosition;
  /** The countdown, or a text in its place. */
  readonly status: TextPosition;
  /** A narrow caption has smaller letters. */
  readonly isNarrow: boolean;
  /** The y coordinate of the status's second line, or null if it has only one line. */
  readonly secondLineY: number | null;
  /** False if the caption ends after the role. */
  readonly hasStatus: boolean;
}

const ROLE_LINE_HEIGHT_EM = 1.15;

/**
 * The sizes of a server's caption. `wide` has the role above "election in 92 ms", and `narrow` has it above "92 ms".
 * `role` and `tiny` have one line, for either the role or the number.
 */
export const CAPTION_SIZES_EM = {
  wide: { width: 9.1, height: 2.5 },
  narrow: { width: 5, height: 2.15 },
  /** Room for a note in place of the countdown, such as the time left in a lease, on two lines or on one. */
  tall: { width: 5, height: 3.1 },
  flat: { width: 7.8, height: 2.15 },
  role: { width: 5, height: ROLE_LINE_HEIGHT_EM },
  tiny: { width: 3.7, height: ROLE_LINE_HEIGHT_EM },
} as const;

/** Cuts a caption's box down to its first line, or to its role and its countdown. */
export function firstLinesOf(box: LabelBox, count: 1 | 2, em: number): LabelBox {
  const { wide, narrow, role } = CAPTION_SIZES_EM;
  const twoLines = box.width < wide.width * em ? narrow : wide;
  return { ...box, height: Math.min(box.height, (count === 1 ? role : twoLines).height * em) };
}

export function layOutCaption(box: LabelBox, em: number): CaptionLayout {
  const isNarrow = box.width < CAPTION_SIZES_EM.wide.width * em;
  return {
    role: textPositionInBox(box, (isNarrow ? 0.85 : 1) * em),
    status: textPositionInBox(box, (isNarrow ? 1.92 : 2.22) * em),
    isNarrow,
    secondLineY: box.height >= CAPTION_SIZES_EM.tall.height * em ? box.y + 2.9 * em : null,
    hasStatus: box.height > ROLE_LINE_HEIGHT_EM * em,
  };
}

/** A line of text whose baseline is `offset` px below the top of a box. */
export function textPositionInBox({ x, y, width, anchor }: LabelBox, offset: number): TextPosition {
  return {
    x: x + { start: 0, middle: width / 2, end: width }[anchor],
    y: y + offset,
    textAnchor: anchor,
  };
}

/** Splits a status into the two lines of a narrow caption: at a space or, in Chinese, anywhere. */
export function splitStatusIntoTwoLines(text: string): readonly [first: string, second: string] {
  const fits = (end: number) =>
    textWidth(text.slice(0, end), SMALL_TEXT_EM, 'bold') <= CAPTION_SIZES_EM.narrow.width;
  if (fits(text.length)) return [text, ''];
  const space = Array.from(text.matchAll(/ (?!ms)/g), ({ index }) => index).findLast(fits) ?? 0;
  const at = space > 0 ? space : Math.ceil(text.length / 2);
  return [text.slice(0, at), text.slice(at)];
}

/** The attributes that condense a long word, such as "Pre-candidate", to the width of its caption. */
export function svgTextFitAttributes(
  textWidthPx: number,
  { width }: LabelBox,
): { readonly textLength?: number; readonly lengthAdjust?: string } {
  return textWidthPx > width ? { textLength: width, lengthAdjust: 'spacingAndGlyphs' } : {};
}
