/*
 * The forms of text that cannot change an answer. Each must match as a whole, because harmless words can add up to a
 * statement. A missing form costs the user a click, but a form that is too wide costs a wrong answer.
 */
import type { TermLog } from '../log-question.js';
import { CRASHED_KEYWORD_PATTERN, matchesWholeText } from './log-labels.js';

const CAPTION = String.raw`(?:fig(?:ure|\.)?|table|question|problem|exercise|example|quiz|exam|homework|图|表|问题|习题|练习|作业)(?: ?\d+(?:\.\d+)*[a-z]?)?|第 ?\d+ ?题`;
const CONTENT =
  '(?:raft |server )?logs?|terms?|index|command|name|current|日志|任期|索引|命令|当前';
/** The questions that get an answer anyway. */
const QUESTION =
  'can these logs occur|who can be elected|which entries are safe|这些日志可能出现吗|谁能当选|哪些条目是安全的';

/** True for a drawn line, and for a title such as `Figure 8(c): who can be elected?` or `(index, term)`. */
export const isHarmlessTitle = (title: string): boolean =>
  title
    .normalize('NFKC')
    .replace(/^\(?[a-z]\)|(?<=\d ?)\([a-z]\)/, '')
    .split(/[,;:?()<>[\]─-╿|~=_+#*-]/)
    .every((part) => matchesWholeText(`${CAPTION}|${CONTENT}|${QUESTION}|`, part.trim()));

/** True for `crashed: none`. */
export const deniesCrashes = (line: string): boolean =>
  matchesWholeText(`${CRASHED_KEYWORD_PATTERN} *[:=] *(?:none|无)`, line.normalize('NFKC'));

/** Matches an IP address, or a host with a port. Two digits after a colon could be a time. */
const ADDRESS = /^(?:\w+:\/\/)?(?:\d+(?:\.\d+){3}(?::\d+)?|(?:[\w.-]*|\[[\da-f:]+\]):\d{4,5})$/;

type CellTest = (cell: string, log: TermLog, firstIndex: number) => boolean;

/** The titles of the columns that need no question, each with a test for its cells. */
const HARMLESS_COLUMNS: readonly (readonly [title: RegExp, isHarmless: CellTest])[] = [
  [
    /^(?:#|no\.?|row|(?:node |server |member )?id|序号|编号|port|端口)$/,
    (cell) => /^\d+\.?0*$|^(?=.*\d)[\da-f]{8,}$/.test(cell),
  ],
  [
    /^(?:(?:ip |peer |client )?(?:addr(?:ess)?|url)s?|ip|endpoint|host|(?:ip ?)?地址|主机)$/,
    (cell) => ADDRESS.test(cell),
  ],
  // These only repeat the log, if they agree with it.
  [
    /^(?:last(?: log)? index|最后(?:日志)?的?索引)$/,
    (cell, log, firstIndex) => Number(cell) === firstIndex + log.length - 1,
  ],
  [/^(?:(?:log )?len(?:gth)?|(?:日志)?长度)$/, (cell, log) => Number(cell) === log.length],
  [
    /^(?:last(?: log)? term|最后(?:日志)?的?任期)$/,
    (cell, log) => Number(cell) === (log.at(-1) ?? 0),
  ],
];

/** True if a cell in the row of this log cannot change an answer, as an address cannot. */
export function isHarmlessCell(column: string, ...[cell, ...row]: Parameters<CellTest>): boolean {
  const title = column.replaceAll(/(?<=[a-z])(?=[A-Z])|[_-]/g, ' ').toLowerCase();
  return HARMLESS_COLUMNS.some(
    ([form, isHarmless]) => form.test(title) && isHarmless(cell, ...row),
  );
}
