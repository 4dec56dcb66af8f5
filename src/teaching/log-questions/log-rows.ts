/* Cuts a text into rows. A row is a line, or one of several logs on a line. */
import { INDEX_WORD, splitOffLabel, type LabelledText } from './log-labels.js';
import type { LogProblem } from './log-question.js';

interface Line {
  readonly line: number;
  readonly text: string;
}
export interface Row extends Line, LabelledText {}

/** Ends the reading. `parseLogs` catches it. */
export class UnreadableLogs extends Error {
  readonly problem: LogProblem;
  constructor(kind: LogProblem['kind'], { line, text }: Line, part = text) {
    super(kind);
    this.problem = { kind, line, text: part };
  }
}

export const wordsOf = ({ body }: Row): readonly string[] => body.match(/[^\s,()[\]{}]+/g) ?? [];
export const hasNoEntries = ({ body }: Row): boolean => /^[\s,]*$/.test(body);
export const isComment = ({ text }: Line): boolean => /^\s*(?:#+|\/\/) *\p{L}{2}/u.test(text);

const CIRCLED_NUMBER = /[①-⑨]/g;
const SUPERSCRIPT = /(?<=\d)\p{No}/gu;
const LATEX_TEXT = /\\(?:text|math)\w*\{([^{}]*)\}/g;
const LATEX_SUBSCRIPT = /(?<=\p{L})_\{?(\d)\}?/gu;
const LATEX_ARROW = /\\(?:gets|leftarrow)/g;
const LATEX_ENVIRONMENT = /\\begin\{\w+\*?\}.*?(?:\{.*\}|$)|\\end\{.*?\}/g;
const LATEX_LAYOUT = /\\(?:hline|\w+rule|centering)|\\\\(?=\s*(?:\\|$))/g;
const MARKDOWN_OR_QUOTE = /```.*|\*\*|["'“”‘’`$]/g;
const INVISIBLE = /\p{Cf}/gu;
const CONTROL_CHARACTER = /[^\P{Cc}\t]/gu;
const FULL_STOP = /(?<=[\d\])-])[.。;] *$/;
const BULLET = /^\s*(?:[*•◦▪‣+>]\s+|(?:[-–—]|\d[.)]) +(?=\p{L}[^,\t]*[:\d]|\([a-z]))/u;

function withoutMarkup(text: string): string {
  return text
    .replaceAll(CIRCLED_NUMBER, '($&) ')
    .replaceAll(SUPERSCRIPT, '^$&') // or the next step would turn 1² into 12
    .normalize('NFKC')
    .replaceAll(LATEX_TEXT, '$1')
    .replaceAll(LATEX_SUBSCRIPT, '$1')
    .replaceAll(LATEX_ARROW, '←')
    .replaceAll(LATEX_ENVIRONMENT, '')
    .replaceAll(LATEX_LAYOUT, '')
    .replaceAll(/ *& */g, '\t')
    .replaceAll(MARKDOWN_OR_QUOTE, '')
    .replaceAll(INVISIBLE, '')
    .replaceAll(CONTROL_CHARACTER, '\uFFFD')
    .replaceAll('、', ',')
    .replace(FULL_STOP, '')
    .replace(BULLET, '');
}

const LINE_BREAK = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/;
/** `---` and `|:-|:-|`, but not the empty logs `- | - | -` */
const TABLE_RULE = /^(?=.*(?:---|==|:-|-:|--.*[|+])|\s*\|.*-.*\|\s*$)[\s|:+=-]*$/;
const LONE_BRACKET = /^\s*(?:[[{]|[\]}][,;]?)\s*$/;
const BAR = /[|;]/;
const STARTS_WITH_NUMBERS = /^\P{L}*\d/u;

const withTabsForBars = (text: string) => text.replace(/^\s*\|/, '').replaceAll(/[|;]/g, '\t');

export function splitIntoRows(whole: string): readonly Row[] {
  const lines = whole
    .split(LINE_BREAK)
    .map((text, i) => ({ text: withoutMarkup(text), line: i + 1 }))
    .filter(({ text }) => !TABLE_RULE.test(text) && !LONE_BRACKET.test(text));
  const countLinesWith = (pattern: RegExp) =>
    lines.filter((line) => !isComment(line) && pattern.test(line.text)).length;
  // On one line, bars separate logs. On several, they separate the cells of a table.
  const isTable = countLinesWith(BAR) > 1;
  const isOneLine = countLinesWith(STARTS_WITH_NUMBERS) === 1;
  return lines.flatMap((line) => {
    if (isComment(line)) return rowOf(line);
    if (isTable) return rowOf(line, withTabsForBars(line.text));
    const logs = (isOneLine && splitList(line.text)) || splitAtSeparators(line);
    return logs.map((text) => rowOf({ ...line, text }));
  });
}

/** Figure 7 has "log index" after the numbers. */
const LABEL_AFTER_INDEXES = new RegExp(String.raw`^(\s*\d[\d\s,]*?)(${INDEX_WORD})\s*$`, 'i');

function rowOf({ line, text }: Line, cells = text): Row {
  const labelFirst = cells.replace(LABEL_AFTER_INDEXES, '$2: $1').replace(/^ +/, '');
  return { line, text: text.trim(), ...splitOffLabel(labelFirst) };
}

const ADDRESS = /^[\d,/-]+$/;
const SLASHED_PAIRS = /^\d+\/\d+(?:,\d+\/\d+)*$/;
const LIST = /[([{][\d, ]*[)\]}]/g;
const LIST_OF_LISTS = new RegExp(String.raw`^[([{ ]*(?:${LIST.source}[, ]*){2,}[)\]}]?$`);
const LIST_OF_TWO = /^. *\d+[, ]+\d+ *.$/;

/** `1,1,2/1,1/1,3` and `[[1, 1, 2], [1, 1], [1, 3]]` are three logs. Lists that may be pairs stay whole. */
function splitList(line: string): readonly string[] | null {
  const text = line.trim();
  if (ADDRESS.test(text) && !SLASHED_PAIRS.test(text)) return text.split('/').map(dashIfEmpty);
  const lists = LIST_OF_LISTS.test(text) ? text.match(LIST) : null;
  return lists?.every((list) => LIST_OF_TWO.test(list)) ? null : lists;
}

/** A bar, a slash between spaces, or a comma before the next name. */
const LOG_SEPARATOR = /[|;]| \/ |(?<=[\d\]-]), *(?=\p{L}+\d* *:(?!=))/u;
const dashIfEmpty = (log: string) => (log.trim() === '' ? '-' : log);

function splitAtSeparators(line: Line): readonly string[] {
  const logs = line.text.split(LOG_SEPARATOR);
  if (logs.length === 1) return logs;
  // `| 1 | 1 | 2 |` may be five logs, three, or one row of a table.
  const hasOuterBar = [logs[0], logs.at(-1)].some((log) => log?.trim() === '');
  if (hasOuterBar && logs.length > 3) throw new UnreadableLogs('unclear-empty-log', line);
  return logs.map(dashIfEmpty);
}
