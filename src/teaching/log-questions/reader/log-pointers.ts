/* Detects lines that only draw something or point at an entry, such as `│`, `^` and `↑ committed`. */
import { mayChangeAnswers } from './log-roles.js';
import { TERM_SEQUENCE_REGEX, type Line } from './log-rows.js';

const ARROWS = '^ˆ∧↑↓⇑⇓⇧⇩⬆⬇▲▼△▽↖↗↘↙☝👆👇';
/** The characters around an arrow: empty cells, and the tail of `^---`. */
const FILLER = String.raw`\s,;|│─└┘~_\p{Variation_Selector}-`;
const POINTER = new RegExp(`^[${FILLER}]*(?:[\\${ARROWS}][${FILLER}]*)+(?<caption>.*)$`, 'u');
const BOX_LINE = /^[\s,;|]*[─-╿][\s─-╿]*(?:[\p{Ll}\p{Lo}]{2}[\p{L} ]*)?$/u;
/** Matches a line of symbols, except those for an empty, omitted or unreadable log. */
const SYMBOL_LINE = /^(?=.*(?![|<>])[\p{S}*#\\])[^\p{L}\d∅⋮⋯?\uFFFD]*$/u;
/** Matches a caption that can stand before an arrow or on a line of its own. Other words there may name a server. */
const COMMIT_CAPTION = /^[\s,;|]*(?:commit(?:ted|[ _]?index)?|(?:last ?)?applied)(?: *= *\d+)?/i;

/** True if the text after an arrow is neither a log nor a fact that the answers depend on. */
const isOnlyCaption = (text: string): boolean =>
  /^$|^[([#/ ]*(?:\p{L}{2}|\p{Script=Han})/u.test(text) &&
  !TERM_SEQUENCE_REGEX.test(text) &&
  !/[:,;|\t]\W*t?\d|\bt\d/i.test(text) &&
  !mayChangeAnswers(text);

function isPointer(text = ''): boolean {
  if (BOX_LINE.test(text)) return !mayChangeAnswers(text);
  const caption = POINTER.exec(text.replace(COMMIT_CAPTION, ''))?.groups?.['caption'];
  return caption !== undefined && isOnlyCaption(caption);
}

const isLoneCaption = (text: string): boolean =>
  COMMIT_CAPTION.test(text) && /^[\s,;|]*$/.test(text.replace(COMMIT_CAPTION, ''));

/** Returns the lines with a drawing or a pointer, and the captions directly above or below a pointer. */
export function findPointerLines(lines: readonly Line[]): readonly Line[] {
  const logs = lines.map(({ text }) => text).filter((text) => /\d/.test(text));
  const areBarsDrawn = logs.length > 1 && !logs.some((text) => text.includes('|'));
  // Among logs without names, a few symbols may stand for a log.
  const hasUnnamedLog = logs
    .slice(1)
    .some((text) => /^\W*t?\d+(?![.):] )/.test(text) && !/^\s*\p{Lo}/u.test(text));
  return lines.filter(
    ({ text }, i) =>
      isPointer(text) ||
      (areBarsDrawn && /^\s*\|[\s|]*$/.test(text)) ||
      (SYMBOL_LINE.test(text) && (!hasUnnamedLog || /\S{3}/u.test(text))) ||
      (isLoneCaption(text) && (isPointer(lines[i - 1]?.text) || isPointer(lines[i + 1]?.text))),
  );
}
