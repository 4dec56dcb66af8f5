/* Detects lines that only point at an entry in the line above or below, such as `^` and `↑ committed`. */
import { mayChangeAnswers } from './log-remarks.js';
import { TERM_SEQUENCE_REGEX, type Line } from './log-rows.js';

const ARROWS = '^ˆ∧↑↓⇑⇓⇧⇩⬆⬇▲▼△▽↖↗↘↙☝👆👇';
/** The characters around an arrow: empty cells, and the tail of `^---`. */
const FILLER = String.raw`\s,;|│─└┘~_\p{Variation_Selector}-`;
const POINTER = new RegExp(`^[${FILLER}]*(?:[\\${ARROWS}][${FILLER}]*)+(?<caption>.*)$`, 'u');
/** Matches a caption that can stand before an arrow or on a line of its own. Other words there may name a server. */
const COMMIT_CAPTION = /^[\s,;|]*(?:commit(?:ted|[ _]?index)?|(?:last ?)?applied)(?: *= *\d+)?/i;

/** True if the text after an arrow is neither a log nor a fact that the answers depend on. */
const isOnlyCaption = (text: string): boolean =>
  /^$|^[([#/ ]*(?:\p{L}{2}|\p{Script=Han})/u.test(text) &&
  !TERM_SEQUENCE_REGEX.test(text) &&
  !/[:,;|\t]\W*t?\d|\bt\d/i.test(text) &&
  !mayChangeAnswers(text);

function isPointer(text = ''): boolean {
  const caption = POINTER.exec(text.replace(COMMIT_CAPTION, ''))?.groups?.['caption'];
  return caption !== undefined && isOnlyCaption(caption);
}

const isLoneCaption = (text: string): boolean =>
  COMMIT_CAPTION.test(text) && /^[\s,;|]*$/.test(text.replace(COMMIT_CAPTION, ''));

/** Returns the lines with a pointer, and the captions directly above or below them. */
export const findPointerLines = (lines: readonly Line[]): readonly Line[] =>
  lines.filter(
    ({ text }, i) =>
      isPointer(text) ||
      (isLoneCaption(text) && (isPointer(lines[i - 1]?.text) || isPointer(lines[i + 1]?.text))),
  );
