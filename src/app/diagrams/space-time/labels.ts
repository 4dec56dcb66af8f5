import type { Box } from '../stage/geometry.js';

/** A text and the box that it fills, in px. */
export interface PlacedLabel extends Box {
  readonly text: string;
}

/** Height of a line and size of the largest labels' font, in em. */
export const LINE_HEIGHT_EM = 1.15;
export const FONT_SIZE_EM = 0.93;
/** Space around a label, in em. */
export const LABEL_PADDING_EM = 0.3;
