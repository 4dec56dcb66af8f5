/*
 * Reads a table whose heading names its columns, one of which is called Log. Every cell is accounted for: it is a name,
 * an entry, a setting, or a remark that cannot change an answer. A cell that is none of these refuses the table.
 */
import type { LogParseNote } from '../log-question.js';
import { isBlank } from './log-entries.js';
import {
  CRASHED_KEYWORD_PATTERN,
  containsKeyword,
  FOLLOWER_KEYWORD_PATTERN,
  LEADER_KEYWORD_PATTERN,
  matchesWholeText,
  SERVER_KEYWORD_PATTERN,
} from './log-labels.js';
import { linesOf } from './log-lines.js';
import { FAILURE, mayChangeAnswers } from './log-roles.js';
import { LogParseError, type Line } from './log-rows.js';

type ColumnKind = 'log' | 'name' | 'role' | 'term' | 'remark' | 'unclear';

interface Heading extends Line {
  readonly separator: string;
  readonly titles: readonly string[];
}

/** The rows of a table as plain logs with labels, and a note on the columns that were left out. */
export interface RewrittenTable {
  readonly lines: readonly Line[];
  readonly notes: readonly LogParseNote[];
}

const SEPARATORS = ['|', '\t', ';', ','];
/** Each separator has a stand-in from the private use area, which hides it while it is inside quotation marks. */
const STAND_INS = ['\uE000', '\uE001', '\uE002', '\uE003'];

const LOG_TITLE = 'logs?|log (?:terms|entries)|日志';
/** The titles of a column of names. If a table has several, an earlier pattern wins. */
const NAME_TITLES = [
  `${SERVER_KEYWORD_PATTERN}s?(?:[ _]?(?:name|id|名称?))?`,
  'name|名称|名字',
  'id|编号',
  String.raw`#|no\.?|序号`,
];
const ROLE_TITLE = 'role|state|status|角色|状态|身份';
const TERM_TITLE = '(?:current[ _]?)?term|(?:当前)?任期号?';
/** Titles about a log's end or a server's votes. The answers never use these. */
const DERIVED_TITLE = /last|commit|applied|vote|next|match|prev|最后|提交|投/i;
/** Titles whose cells could give a role, a failure or a term in some other way. */
const STATE_TITLE = `${FAILURE}|${LEADER_KEYWORD_PATTERN}|crash|terms?|epoch|ballot|view|round|alive|up|online|running|active|healthy|reachable|partition|任期|存活|在线|分区`;

const ROLE_BY_WORD: Readonly<Record<string, string>> = {
  [`${LEADER_KEYWORD_PATTERN}|l`]: 'leader',
  [CRASHED_KEYWORD_PATTERN]: 'crashed',
  ['candidate|c|候选[人者]']: 'candidate',
  [`${FOLLOWER_KEYWORD_PATTERN}|f|up|running|alive|online|ok|正常|运行中?|在线`]: '',
};

const swapAll = (text: string, from: readonly string[], to: readonly string[]): string =>
  from.reduce((result, one, i) => result.replaceAll(one, to[i] ?? one), text);

/** A bar at either end of a line is a border, unless the line needs the empty cell beyond it to fill the `columns`. */
function cellsOf(text: string, separator: string, columns = 0): readonly string[] {
  const hasBorders = separator === '|' && text.split('|').length !== columns;
  const inner = hasBorders ? text.trim().replaceAll(/^\||\|$/g, '') : text;
  return inner.split(separator).map((cell) => swapAll(cell, STAND_INS, SEPARATORS).trim());
}

const isLogTitle = (title: string): boolean => matchesWholeText(LOG_TITLE, title);

/** Returns a line as a heading, if it has a column of logs and more than a first column of names beside it. */
function asHeading(line: Line): Heading | null {
  const separator = SEPARATORS.find((one) => line.text.includes(one));
  if (separator === undefined) return null;
  const titles = cellsOf(line.text, separator);
  const others = titles.filter((title) => title !== '' && !isLogTitle(title));
  const isHeading =
    titles.some(isLogTitle) && others.every((title) => /^[\p{L}#][^:]*$/u.test(title));
  const isPlain =
    titles.findIndex(isLogTitle) <= 1 &&
    others.every((title) => title === titles[0] && kindOfTitle(title) === 'remark');
  return isHeading && !isPlain ? { ...line, separator, titles } : null;
}

function kindOfTitle(title: string): ColumnKind {
  if (isLogTitle(title)) return 'log';
  if (matchesWholeText(ROLE_TITLE, title)) return 'role';
  if (matchesWholeText(TERM_TITLE, title)) return 'term';
  if (DERIVED_TITLE.test(title)) return 'remark';
  const words = title.replaceAll(/(?<=[a-z])(?=[A-Z])|_/g, ' ');
  return title === '' || containsKeyword(STATE_TITLE, words) ? 'unclear' : 'remark';
}

/** Returns the kind of each column. Columns without a title continue the log if they follow it. */
function kindsOf(heading: Heading): readonly ColumnKind[] {
  const { titles } = heading;
  const kinds = titles.map(kindOfTitle);
  const repeated = titles.find(
    (_, i) => /log|term/.test(kinds[i]!) && kinds.indexOf(kinds[i]!) < i,
  );
  if (repeated !== undefined) throw new LogParseError('given-twice', heading, repeated);
  const named = NAME_TITLES.map((name) =>
    titles.findIndex((title) => matchesWholeText(name, title)),
  );
  const name =
    named.find((column) => column >= 0) ?? (kinds[0] === 'remark' || titles[0] === '' ? 0 : -1);
  if (name >= 0) kinds[name] = 'name';
  for (const [i, title] of titles.entries())
    if (title === '' && kinds[i - 1] === 'log') kinds[i] = 'log';
  return kinds;
}

/** Returns the words that a cell adds to its row's label, or null if the cell cannot be accounted for. */
function labelWordsOf(cell: string, kind: ColumnKind): readonly string[] | null {
  if (isBlank(cell) || kind === 'log' || kind === 'name') return [];
  if (kind === 'term')
    return /^t?\d+(?:\.0+)?$/i.test(cell) ? [`term ${/\d+/.exec(cell)![0]}`] : null;
  if (kind === 'remark') return mayChangeAnswers(cell) ? null : [];
  if (kind === 'unclear') return null;
  const roles = (cell.match(/[^\s,/()]+/g) ?? []).map(
    (word) => Object.entries(ROLE_BY_WORD).find(([words]) => matchesWholeText(words, word))?.[1],
  );
  return roles.every((role) => role !== undefined) ? roles.filter((role) => role !== '') : null;
}

/** Rewrites a row of cells as `S1 (leader, term 3): 1 1 2`. `place` counts the rows from 1. */
function rewriteRow(
  row: Line,
  cells: readonly string[],
  kinds: readonly ColumnKind[],
  place: number,
): Line {
  const endsWithLog = kinds.at(-1) === 'log';
  // A short row could have lost any of its cells, unless only the end of its log is missing.
  if (cells.length < (endsWithLog ? kinds.indexOf('log') : kinds.length))
    throw new LogParseError('other-columns', row);
  const kindAt = (column: number): ColumnKind => kinds[column] ?? (endsWithLog ? 'log' : 'unclear');
  const words = cells.map((cell, column) => labelWordsOf(cell, kindAt(column)));
  const leftOver = cells.find((_, column) => words[column] === null);
  if (leftOver !== undefined) throw new LogParseError('left-over', row, leftOver);
  const name = kinds.includes('name') ? cells[kinds.indexOf('name')] : `${place}`;
  if (!name) throw new LogParseError('no-name', row);
  const state = words.flat().join(', ');
  const entries = cells.filter((_, column) => kindAt(column) === 'log');
  const log = entries.every(isBlank) ? '-' : entries.join(',');
  return { ...row, text: `${name.replace(/^\d+$/, 'S$&')}${state && ` (${state})`}: ${log}` };
}

/** Rewrites a text that has such a table, and returns null for any other text. Throws if a cell is left over. */
export function rewriteTableWithLogColumn(text: string): RewrittenTable | null {
  const all = linesOf(
    text.replaceAll(/"[^"\n]*"/g, (cell) => swapAll(cell, SEPARATORS, STAND_INS)),
  );
  const [heading] = all.flatMap((line) => asHeading(line) ?? []);
  if (heading === undefined) return null;
  const kinds = kindsOf(heading);
  let place = 0;
  const lines = all.flatMap((line): Line | [] => {
    const cells = cellsOf(
      line.text,
      heading.separator,
      heading.text.trim().startsWith('|') ? 0 : kinds.length,
    );
    const filled = cells.filter((cell) => cell !== '');
    if (line.line === heading.line || filled.length === 0) return [];
    const isRow = line.line > heading.line && cells.length > 1 && !/^[^\d(]+:/.test(filled[0]!);
    return isRow
      ? rewriteRow(line, cells, kinds, ++place)
      : { ...line, text: filled.join(heading.separator) };
  });
  const columns = heading.titles.filter(
    (title, i) => title !== '' && /remark|unclear/.test(kinds[i]!),
  );
  return { lines, notes: columns.length === 0 ? [] : [{ kind: 'columns-skipped', columns }] };
}
