import { range } from 'd3';

/** The page's fonts: `bold` is the sans-serif at weight 650, and `serif` has that weight too. */
export type Font = 'sans' | 'bold' | 'serif' | 'mono';

/** The page's small text size, as in `text-size.css`. */
export const SMALL_TEXT_EM = 0.865;

const MEASURED_CHARACTERS = `${String.fromCharCode(...range(32, 127))}·×–−’`;

/** The widths of `MEASURED_CHARACTERS` at a font size of 100, from a canvas's `measureText`. */
const WIDTHS: Readonly<Record<Exclude<Font, 'mono'>, readonly number[]>> = {
  sans: [
    28, 29, 47, 63, 64, 98, 64, 30, 37, 37, 50, 66, 29, 46, 29, 36, 63, 41, 61, 62, 65, 59, 62, 57,
    62, 62, 29, 30, 66, 66, 66, 51, 97, 69, 65, 73, 72, 60, 59, 75, 74, 27, 57, 67, 57, 90, 75, 77,
    64, 77, 64, 64, 65, 74, 69, 99, 68, 68, 63, 37, 36, 37, 47, 46, 32, 56, 61, 57, 61, 58, 37, 61,
    59, 24, 24, 55, 24, 88, 59, 60, 61, 61, 38, 53, 33, 59, 56, 82, 55, 56, 55, 43, 33, 43, 66, 29,
    66, 50, 66, 26,
  ],
  bold: [
    24, 33, 54, 65, 65, 101, 67, 33, 38, 38, 55, 68, 33, 47, 33, 38, 67, 43, 63, 64, 67, 62, 65, 58,
    65, 65, 33, 34, 68, 68, 68, 55, 101, 74, 66, 74, 72, 61, 59, 75, 75, 28, 58, 71, 57, 93, 76, 77,
    65, 78, 66, 65, 66, 73, 74, 103, 73, 72, 66, 38, 38, 38, 48, 47, 36, 58, 63, 59, 63, 59, 39, 63,
    62, 27, 27, 58, 27, 91, 62, 61, 63, 63, 40, 56, 36, 62, 59, 85, 58, 60, 57, 46, 37, 46, 68, 33,
    68, 50, 68, 30,
  ],
  serif: [
    22, 33, 45, 56, 55, 96, 75, 22, 40, 40, 46, 56, 31, 34, 31, 38, 56, 56, 56, 56, 56, 56, 56, 56,
    56, 56, 31, 31, 56, 56, 56, 44, 89, 71, 68, 66, 75, 63, 61, 73, 81, 39, 40, 74, 62, 93, 75, 75,
    65, 75, 72, 57, 66, 76, 70, 103, 68, 67, 60, 37, 38, 37, 56, 54, 40, 56, 64, 53, 63, 54, 38, 58,
    66, 34, 32, 63, 34, 97, 66, 60, 64, 62, 49, 48, 38, 65, 58, 86, 59, 60, 50, 37, 31, 37, 56, 31,
    56, 54, 56, 24,
  ],
};
const MONO_WIDTH = 60;
/** The width assumed for unmeasured characters. It is exact for Chinese, and enough for arrows and other symbols. */
const FULL_WIDTH = 100;

/**
 * The width of a line of text, in the unit of `fontSize`. It comes from a table, so a layout is the same in tests, in
 * every browser, and before the fonts have loaded. Kerning is ignored.
 */
export function textWidth(text: string, fontSize: number, font: Font = 'sans'): number {
  let width = 0;
  for (const character of text) {
    if (font === 'mono') width += character > '\u2e80' ? FULL_WIDTH : MONO_WIDTH;
    else width += WIDTHS[font][MEASURED_CHARACTERS.indexOf(character)] ?? FULL_WIDTH;
  }
  return (width * fontSize) / 100;
}
