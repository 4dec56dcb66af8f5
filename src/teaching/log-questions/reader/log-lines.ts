/* Splits the input into lines and strips markup such as bullets, LaTeX and table borders. */
import type { Line } from './log-rows.js';

const CIRCLED_NUMBER = /[①-⑨]/g;
const SUPERSCRIPT = /(?<=\d)\p{No}/gu;
/** Matches padding that is wider than any table. Shortening it bounds the work of the patterns that skip padding. */
const LONG_PADDING = /(([^\p{L}\d]{2})\2{50})\2+/gu;
const LATEX_TEXT = /\\(?:text|math)\w*\{([^{}]*)\}/g;
const LATEX_SUBSCRIPT = /(?<=\p{L})_\{?(\d)\}?/gu;
const LATEX_ARROW = /\\(?:gets|leftarrow)/g;
const LATEX_ENVIRONMENT = /\\begin\{\w+\*?\}.*?(?:\{.*\}|$)|\\end\{.*?\}/g;
const LATEX_LAYOUT = /\\(?:hline|\w+rule|centering)|\\\\(?=\s*(?:\\|$))/g;
const MARKDOWN_OR_QUOTE = /```\w*|\*\*|["'“”‘’`$]/g;
/** Matches a quoted list beside a number. It gets brackets, because quotation marks are removed. */
const QUOTED_BESIDE_NUMBER =
  /(?<=\b\d+[\s,;"']+)["'“‘`](\d+(?:[ ,;]+\d+)+)["'”’`]|["'“‘`](\d+(?:[ ,;]+\d+)+)["'”’`](?=[\s,;"']+\d)/g;
const INVISIBLE = /\p{Cf}/gu;
const CONTROL_CHARACTER = /[^\P{Cc}\t]/gu;
/** Matches a trailing full stop or semicolon, except the cell separator in `S2;`. */
const FULL_STOP = /(?<=[\d\])-])(?:[.。]|(?<!^(?!t)\p{L}[\p{L}-]*\d);) *$/iu;
const BULLET = /^\s*(?:[*•◦▪‣+>]\s+|(?:[-–—]|\d[.)]) +(?=\p{L}[^,\t]*[:\d]|\([a-z]))/u;

function withoutMarkup(text: string): string {
  return text
    .replaceAll(CIRCLED_NUMBER, '($&) ')
    .replaceAll(SUPERSCRIPT, '^$&') // keeps NFKC normalization from turning 1² into 12
    .normalize('NFKC')
    .replaceAll(LONG_PADDING, '$1')
    .replaceAll(LATEX_TEXT, '$1')
    .replaceAll(LATEX_SUBSCRIPT, '$1')
    .replaceAll(LATEX_ARROW, '←')
    .replaceAll(LATEX_ENVIRONMENT, '')
    .replaceAll(LATEX_LAYOUT, '')
    .replaceAll(/(?:(?<! ) +)?& */g, '\t')
    .replaceAll(QUOTED_BESIDE_NUMBER, '[$1$2]')
    .replaceAll(MARKDOWN_OR_QUOTE, '')
    .replaceAll(INVISIBLE, '')
    .replaceAll(CONTROL_CHARACTER, '\uFFFD')
    .replaceAll('、', ',')
    .replace(/\((?:empty|none|空)\) *$/i, ' -')
    .replace(FULL_STOP, '')
    .replace(BULLET, '');
}

export const LINE_BREAK = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/;
/** Matches table borders such as `---` and `|:-|:-|`, but not the empty logs `- | - | -`. */
const TABLE_RULE = /^(?=[\s|:+=-]*$)(?:.*(?:---|==|:-|-:|--(?:(?!--).)*[|+])|\s*\|[^-]*-.*\|\s*$)/;

/** Excel's `sep=,` names the separator of a CSV file. */
const SEPARATOR_HINT = /^sep=[,;|\t]+ *$/i;

const cellCountOf = ({ text }: Line): number => text.split('|').length;

/** Returns the rows like `| - |` that are empty logs in a table without names, and not Markdown's header separator. */
function emptyLogsInTable(lines: readonly Line[]): readonly Line[] {
  const [first, ...others] = lines.filter(({ text }) => text.includes('|'));
  if (!first || others.some(({ text }) => /^\P{L}*\p{L}.*\| *\d/u.test(text))) return [];
  const mayBeRule = (row: Line) =>
    row === others[0] &&
    cellCountOf(row) === cellCountOf(first) &&
    row.text !== first.text &&
    others.every((other) => cellCountOf(other) <= cellCountOf(row));
  return lines.filter(
    (row) => /^\s*\| +- +\|(?: +(?:- +)?\|)*\s*$/.test(row.text) && !mayBeRule(row),
  );
}

export function linesOf(whole: string): readonly Line[] {
  // In a numbered list, the dot of a lone `3.` is not a full stop.
  const isNumbered = /^ *\d\. +[\d[-]/m.test(whole);
  const lines = whole
    .split(LINE_BREAK)
    .map((text, i) => ({
      text: isNumbered && /^ *\d\. *$/.test(text) ? text : withoutMarkup(text),
      line: i + 1,
    }))
    .filter(({ text }) => !SEPARATOR_HINT.test(text));
  const emptyLogs = new Set(emptyLogsInTable(lines));
  return lines.filter((line) => !TABLE_RULE.test(line.text) || emptyLogs.has(line));
}

const groupAround = (inner: string): string =>
  String.raw`\p{Ps}(?:[^\p{Ps}\p{Pe}]|${inner})*\p{Pe}`;
/** Matches brackets with their content, which can have two more levels of brackets. */
export const GROUP = new RegExp(groupAround(groupAround(groupAround('(?!)'))), 'gu');

const shifted = (character: string, distance: number): string =>
  String.fromCharCode(character.charCodeAt(0) + distance);
/** Replaces separators with stand-ins from the private use area, so that the text is not split. */
export const sealed = (text: string): string =>
  text.replaceAll(/[ \t,;|:=&]/g, (one) => shifted(one, 0xe000));
export const unsealed = (text: string): string =>
  text.replaceAll(/[\uE020-\uE07F\uE009]/g, (one) => shifted(one, -0xe000)).trim();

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
