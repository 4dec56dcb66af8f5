/* Removes the marks of a code comment that contains the whole text. */
import { LINE_BREAK } from './log-lines.js';

/** The start of a line in each style of comment. `#1` is left alone, because it can be a server's number. */
const COMMENT_MARKS: readonly RegExp[] = [/^\s*\/\/+!?/, /^\s*#+(?![#\d])/, /^\s*\/?\*+/];
const BLOCK_COMMENT_END = /(?<!\*)\*+\/\s*$/;

/** Returns the lines without their comment marks, or null unless all lines with text start with the same mark. */
export function withoutCommentMarks(text: string): string | null {
  const lines = text.split(LINE_BREAK).map((line) => line.replace(BLOCK_COMMENT_END, ''));
  const written = lines.filter((line) => line.trim() !== '');
  const mark = COMMENT_MARKS.find((one) => written.every((line) => one.test(line)));
  return mark === undefined ? null : lines.map((line) => line.replace(mark, '')).join('\n');
}
