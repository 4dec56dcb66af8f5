/* Finds the heading of a table that has a column of logs or numbered columns, and the rows below it. */
import { isList, piecesOf } from './log-cells.js';
import type { TableRow } from './log-columns.js';
import { WORD_BEFORE_INDEX } from './log-heading.js';
import { isServerName, isSettingLabel, isTermLabel, splitOffLabel } from './log-labels.js';
import { sealed, unsealed } from './log-lines.js';
import { NON_LOG_STATE_REGEX, rolesInCell } from './log-roles.js';
import { isIndexLabel } from './log-row-kinds.js';
import { areConsecutiveNumbers, repeatedIn, TERM_SEQUENCE_REGEX, type Line } from './log-rows.js';
import {
  findColumns,
  isAboutNumbers,
  isKnownTitle,
  isTitleOf,
  START_OF_TITLE,
} from './log-titles.js';

export interface SplitRow extends TableRow {
  /** True if the cells are only pieces, because the row does not use a separator that keeps the columns. */
  readonly isLoose: boolean;
}

export interface Heading extends Line {
  readonly separator: string;
  readonly titles: readonly string[];
  /** The column called Log, or the numbered columns. */
  readonly logColumns: readonly number[];
  readonly rows: readonly SplitRow[];
}

export const WIDE_SPACE = '  ';
const SEPARATORS = ['|', '\t', ';', ',', WIDE_SPACE];
/** Each possible heading is compared with the lines below it, so their number is limited. */
const MAX_LINES = 60;
/** Matches a title above the logs, such as `Server Log Diagram`. */
const CAPTION = /example|diagram|figure|exercise|quiz|compar|replicat|示例|对比|复制|练习|图/i;
const LINKING_WORD = String.raw`\b(?:after|before|at|in|on|of|for|from|with|per|are|and)\b`;
const SPACE_IN_TITLE = new RegExp(
  String.raw`(?<=${START_OF_TITLE}|${LINKING_WORD})(?<!voted for) | (?=\p{Ps}|${LINKING_WORD})|(?<=log) (?=terms|entries)|(?<=server|node) (?=id|name)`,
  'giu',
);

/** A bar at either end of a line is a border, unless the line needs the empty cell beyond it to fill the `columns`. */
export function cellsOf(text: string, separator: string, columns = 0): readonly string[] {
  if (separator === WIDE_SPACE) return text.trim().split(/ {2,}/).map(unsealed);
  const hasBorders = separator === '|' && text.split('|').length !== columns;
  const inner = hasBorders ? text.trim().replaceAll(/^\||\|$/g, '') : text;
  return inner.split(separator).map(unsealed);
}

/** Splits a heading at single spaces. If it starts with a capital, an unknown word in lower case continues a title. */
function titlesBetweenSpaces(text: string): readonly string[] {
  const startsTitle = (word: string, at: number): boolean =>
    !/^\p{Lu}/u.test(text) ||
    isKnownTitle(word) ||
    (isAboutNumbers(word) && at === text.search(/(?<=logs?) /i));
  return text
    .replaceAll(SPACE_IN_TITLE, sealed)
    .replaceAll(/ [a-z]+\b/g, (word, at: number) =>
      startsTitle(word.trim(), at) ? word : sealed(word),
    )
    .split(' ')
    .map(unsealed);
}

const indexIn = (title: string): string =>
  title.replaceAll(WORD_BEFORE_INDEX, '').replace(/\.0+$/, '');
export const isIndex = (title = ''): boolean => /^\d+$/.test(indexIn(title));
const isNumberedServer = (cell = ''): boolean => isServerName(cell) && /\p{L} ?\d$/u.test(cell);

function findLogColumns(titles: readonly string[], rows: readonly SplitRow[]): readonly number[] {
  const numbered = titles.flatMap((title, i) => (isIndex(title) ? i : []));
  const span = titles.slice(numbered[0], (numbered.at(-1) ?? -1) + 1).map(indexIn);
  const areIndexes = areConsecutiveNumbers(span) && (span.length > 1 || span[0] === '1');
  const logs = findColumns('log', titles);
  const isNumbered = areIndexes && (logs.length === 0 || /^\d/.test(titles[numbered[0]!]!));
  const holdsLists = (i: number): boolean =>
    rows.some(({ text, cells, isLoose }) =>
      isLoose ? cells.some(isList) || /\b\d+[ ,]+\d/.test(text) : isList(cells[i] ?? ''),
    );
  if (isNumbered) return [...logs, ...numbered];
  if (logs.some(holdsLists) || findColumns('name', titles).length === 0) return logs;
  const others = findColumns(
    'maybeLog',
    titles.map((title, i) => (holdsLists(i) ? title : '')),
  );
  return others.length > 0 ? others : logs;
}

/** Splits a row at the heading's separator. A row that lacks it, or has a colon after its name, is split at spaces. */
function splitRow(row: Line, separator: string, columns: number): SplitRow {
  const cells = cellsOf(row.text, separator, columns);
  if (separator !== ' ' && cells.length > 1 && !/^[^\d:]+\d?: *\d\d?\b/.test(cells[0]!))
    return { ...row, cells, isLoose: false };
  const pieces = piecesOf(row.text);
  return { ...row, cells: pieces.length > 1 ? pieces : cellsOf(row.text, ','), isLoose: true };
}

/** False for the settings and sentences below a table. */
function isServerRow({ cells, isLoose }: SplitRow, hasNumberedServers: boolean): boolean {
  const text = cells.join(' ').trim();
  const { label, name } = splitOffLabel(text);
  const isSetting =
    isTermLabel(label) ||
    (isLoose && isSettingLabel(label) && text.includes(':') && !cells.some(isList));
  const isAboutAll = isSetting || isIndexLabel(label) || NON_LOG_STATE_REGEX.test(name);
  if (cells.length < 2 || text === '' || isAboutAll) return false;
  if (TERM_SEQUENCE_REGEX.test(text) || cells.some(isList)) return true;
  if (!isLoose && cells.filter(Boolean).length > 1)
    return isServerName(name) || !/^[^\d(]+:/.test(text);
  // In a table of numbered servers, `Question 3` is a title.
  const hasName =
    isServerName(name) ||
    rolesInCell(label || text) !== null ||
    cells.some(isNumberedServer) ||
    !hasNumberedServers;
  return hasName && (!isLoose || cells.some((cell) => /^(?:t?\d+|-)$/i.test(cell)));
}

function asHeading(line: Line, below: readonly Line[]): Heading {
  const text = line.text.trim();
  const separator = SEPARATORS.find((one) => text.includes(one)) ?? ' ';
  const written = separator === ' ' ? titlesBetweenSpaces(text) : cellsOf(line.text, separator);
  const columns = text.startsWith('|') ? 0 : written.length;
  const split = below.map((row) => splitRow(row, separator, columns));
  const hasNumberedServers = split.some(({ cells }) => cells.some(isNumberedServer));
  const rows = split.filter((row) => isServerRow(row, hasNumberedServers));
  const lacksCorner =
    isKnownTitle(written[0]!) &&
    findColumns('name', written).length === 0 &&
    rows.every(({ cells }) => isNumberedServer(cells[0]));
  const titles = lacksCorner ? ['', ...written] : written;
  return { ...line, separator, titles, rows, logColumns: findLogColumns(titles, rows) };
}

/** False if the line is a row or prose, or if it has nothing beside the logs that needs a table. */
function namesColumns({ text, separator, titles, logColumns, rows }: Heading): boolean {
  const others = titles.filter((title, i) => title !== '' && !logColumns.includes(i));
  const [corner = ''] = others;
  const hasNames = findColumns('name', others).length > 0;
  const isKnown = others.some((title) => isKnownTitle(title) || isAboutNumbers(title));
  const looksLikeCell = others.some((title) => /^[^\p{L}#]|:.|^\p{L}\d$/u.test(title));
  if (logColumns.length === 0 || others.length === 0) return false;
  if (looksLikeCell && (separator === ' ' || !hasNames)) return false;
  const hasWords = rows.every((row) => /\p{L}/u.test(row.text));
  const isLoose = rows.length > 0 ? rows.every((row) => row.isLoose) : separator === ' ';
  if (logColumns.some((i) => isIndex(titles[i]))) {
    const isRow = text.includes(':') || (isLoose && rows[0]?.text.trim().startsWith(`${corner} `));
    const hasCorner = hasNames || isKnownTitle(corner) || isIndexLabel(corner) || titles[0] === '';
    const hasExtras = others.some((title) => title !== titles[0] && !isIndexLabel(title));
    return (
      rows.length > 0 && !isRow && hasCorner && (hasExtras || (hasNames && !isLoose && hasWords))
    );
  }
  if (!isLoose) return isKnown || hasWords;
  if (!isKnown || CAPTION.test(text)) return false;
  // Without a column of numbers, the line may be a title. It is a heading if the rows have a column of names.
  const names = rows.map(({ cells }) => cells.find(isNumberedServer) ?? cells[0]!);
  const areNames =
    others.length > Number(corner === titles[0] && hasNames) &&
    repeatedIn(names).size === 0 &&
    names.every((name) => /^\(?\p{L}[^:]*$/u.test(name));
  return (
    others.some(isAboutNumbers) ||
    (names.length > 1 && (areNames || (hasNames && areConsecutiveNumbers(names))))
  );
}

/** True for a table such as that of `etcdctl endpoint status`, which has an index or a role for each server, but no entries. */
export function lacksLogColumn(lines: readonly Line[]): boolean {
  return lines.slice(0, MAX_LINES).some((line, i) => {
    if (/\d|^\W*\(/.test(line.text)) return false;
    const { titles, logColumns, rows } = asHeading(line, lines.slice(i + 1, i + MAX_LINES));
    const hasSingleCells = ({ cells }: SplitRow): boolean =>
      cells.length <= titles.length && !cells.some(isList);
    return (
      logColumns.length === 0 &&
      titles.length > 1 &&
      repeatedIn(titles).size === 0 &&
      titles.some((title) => isAboutNumbers(title) || isTitleOf('role', title)) &&
      rows.length > 0 &&
      rows.every(hasSingleCells)
    );
  });
}

export function findHeading(lines: readonly Line[]): Heading | null {
  for (const [i, line] of lines.slice(0, MAX_LINES).entries()) {
    const heading = /\p{L}/u.test(line.text) && asHeading(line, lines.slice(i + 1, i + MAX_LINES));
    if (heading && namesColumns(heading)) return heading;
  }
  return null;
}
