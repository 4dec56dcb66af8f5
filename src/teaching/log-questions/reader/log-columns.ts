/*
 * Reads the columns of a table, or the keys of `key=value` pairs, and rewrites each row as `S1 (leader, term 3): 1 1 2`.
 * A column is the log, the name or the current term. Under a title such as Role or Notes, the cells with a role count.
 * All other cells are left out.
 */
import { isBlank } from './log-entries.js';
import { isHarmlessTitle } from './log-harmless-text.js';
import {
  CRASHED_KEYWORD_PATTERN,
  FOLLOWER_KEYWORD_PATTERN,
  LEADER_KEYWORD_PATTERN,
  isServerName,
  splitOffLabel,
} from './log-labels.js';
import { mayChangeAnswers, rolesInCell, serversNamedIn } from './log-roles.js';
import {
  areConsecutiveNumbers,
  LogParseError,
  noteSkipped,
  repeatedIn,
  type Line,
  type ReaderNote,
} from './log-rows.js';
import { withSharedRowsRepeated } from './log-shared-rows.js';
import { findColumns, isTitleOf } from './log-titles.js';

export interface TableRow extends Line {
  readonly cells: readonly string[];
}

export interface ServerTable {
  readonly titles: readonly string[];
  readonly logColumn: number;
  readonly rows: readonly TableRow[];
  /** The lines around the rows, such as titles and settings. */
  readonly otherLines: readonly Line[];
}

export const isUnknown = (cell: string): boolean =>
  isBlank(cell) || /^(?:\?+|\/|n\/?a|unknown|null|<?nil>?|未知|不明|无)$/i.test(cell);
const isEmptyCell = (cell: string): boolean => /^[-–—−]*$/.test(cell);
const TERM_CELL = /^(?:t|term|任期)?[ (]?(\d\d?)(?:[.,]0+)?\)?$/i;

const ROLE = `(?<role>${LEADER_KEYWORD_PATTERN}|${FOLLOWER_KEYWORD_PATTERN}|${CRASHED_KEYWORD_PATTERN}|candidate|候选人)`;
/** Matches `S1, leader` and `Leader Alice`. */
const ROLE_BESIDE_NAME = [
  String.raw`^(?<name>.+?)(?: ?[,:] ?|(?<=\d) )${ROLE}$`,
  String.raw`^${ROLE}:? (?<name>\p{L}{2,})$`,
].map((form) => new RegExp(form, 'iu'));

/** Returns a cell as a label, such as `S1 (leader)`. */
const labelIn = (cell: string): string =>
  ROLE_BESIDE_NAME.reduce((text, form) => text.replace(form, '$<name> ($<role>)'), cell)
    .replace(/:(?= |$)/, '')
    .replace(/(?<=^[a-z]) (?=\d)/i, '')
    .replace(/^#?(\d+)(?:\.0+)?(?= ?\(|$)/, 'S$1');

const isLabel = (cell: string): boolean =>
  splitOffLabel(
    withSharedRowsRepeated([{ line: 0, text: `${labelIn(cell)} (term 1): 1` }])[0]!.text,
  ).body === '1';

/** True if a column can name its rows, although it has no such title. */
function looksLikeNames(cells: readonly string[], column: number): boolean {
  const names = cells.map((cell) => splitOffLabel(`${labelIn(cell)}:`).name);
  const areDistinct = repeatedIn(cells).size === 0;
  if (cells.some((cell) => /^\d*$/.test(cell))) return column === 0 && areConsecutiveNumbers(cells);
  if (names.every(isServerName)) return column === 0 || areDistinct;
  const areWords = cells.some((cell) => !rolesInCell(cell)) && !names.some(mayChangeAnswers);
  return column === 0 && areDistinct && areWords;
}

/** Matches the titles of cells that refer to another server, and of those in which a bare number is a server. */
const REFERS = /vote(?!r)|lead|follows|link|\bto\b|source|target|next|投(?!票[者人])|领导|跟随/i;
const OF_SERVERS = /^(?:voter|who|p(?:id|roc(?:ess)?)|s[rv]{2}|server|node|peer|id)$/i;

/** Returns the server that a cell such as `100 S3` gives to its row, or an empty text. */
function serverIn(cell: string, title = ''): string {
  const own = REFERS.test(title) ? cell.replace(/^\S+/, '') : cell;
  return serversNamedIn(OF_SERVERS.test(title) ? `S${own} ${own}` : own)[0] ?? '';
}

/** Returns each row's label, and the column that holds nothing but these labels, if there is one. */
function findLabels(titles: readonly string[], columns: readonly string[][]) {
  const usable = columns.map(
    (cells) =>
      (cells.length === 1 || new Set(cells).size > 1) &&
      cells.every((cell) => cell === '' || isLabel(cell)),
  );
  const usableTitles = titles.map((title, i) => (usable[i] ? title : ''));
  const mayBeNames = (cells: readonly string[], i: number): boolean =>
    usable[i]! &&
    !/voted|vot\w* ?for|给|term|任期/i.test(titles[i] ?? '') &&
    looksLikeNames(cells, i);
  const [name = columns.findIndex(mayBeNames)] = findColumns('name', usableTitles);
  const [title = '', labels] = [titles[name], columns[name]?.map(labelIn)];
  // Row numbers, times and other words name the rows only if no other column has their servers.
  const areNames = isTitleOf('name', title)
    ? !/^(?:id|no\.?|#|序号)$/i.test(title)
    : columns[name]?.some((cell) => serverIn(cell));
  const servers = columns
    .map((cells, i) => cells.map((cell) => (i === name ? '' : serverIn(cell, titles[i]))))
    .find((names) => 2 * names.filter(Boolean).length > names.length);
  if (areNames || !servers) return { name, labels };
  return { name: columns.findIndex((cells) => cells.join() === servers.join()), labels: servers };
}

/** Matches a title whose roles are those that the server itself has now, unlike `Link` and `Role in term 2`. */
const ABOUT_SERVER =
  /^(?:(?:server|node|raft|current)[ _]?|节点|运行|当前)?(?:(?:role|stat(?:e|us)|health|a?live|liveness|availab(?:le|ility)|condition|running|up|mode|type|kind|note|comment|remark)s?\??|角色|身份|状态|健康|存活|类型|备注|说明)(?: ?\((?:now|current|当前)\))?:?$|^$/i;

/**
 * Returns the roles in each cell, or null if the cell is not understood. A single letter needs a title such as Role, or
 * a whole column of roles. Several leaders are left out, because the answers have only one. If a title such as Role
 * gives two of them one term, they stay, and the table is refused.
 */
function readRoles(cells: readonly string[], terms: readonly string[], title = '') {
  const all = cells.map((cell) => (isEmptyCell(cell) ? [] : rolesInCell(cell)));
  const isCertain = isTitleOf('role', title);
  const acceptsLetters = isCertain || !all.includes(null);
  const roles = all.map((words, row) =>
    acceptsLetters || !/^\w$/.test(cells[row]!) ? words : null,
  );
  const ledTerms = terms.filter((_, row) => roles[row]?.includes('leader'));
  const shareTerm = [...repeatedIn(ledTerms)].some((term) => term !== 'unknown');
  return ledTerms.length < 2 || (isCertain && shareTerm) ? roles : roles.map(withoutLeader);
}

const withoutLeader = (roles: readonly string[] | null): readonly string[] | null =>
  roles?.includes('leader') ? (roles.length > 1 ? ['crashed'] : null) : roles;

export function rewriteTable({ titles, logColumn, rows, otherLines }: ServerTable): {
  lines: readonly Line[];
  notes: readonly ReaderNote[];
} {
  const width = Math.max(titles.length, ...rows.map(({ cells }) => cells.length));
  const columns = Array.from({ length: width }, (_, i) => rows.map(({ cells }) => cells[i] ?? ''));
  const terms = findColumns('term', titles.with(logColumn, '')).filter(
    (i, _, all) => all.length === 1 && !columns[i]!.some((cell) => /^\[|\d[ ,]+[1-9]/.test(cell)),
  );
  const blanks = rows.map(() => '');
  const { name, labels } = findLabels(titles, columns.with(logColumn, blanks));
  const hasOneTerm = otherLines.some(({ text }) => /^\D*(?:term|任期)\D*\d+\D*$/i.test(text));
  const termOf = ({ cells }: TableRow): string =>
    TERM_CELL.exec(cells[terms[0] ?? -1] ?? '')?.[1] ?? (hasOneTerm ? 'shared' : 'unknown');
  const others = [...columns.keys()].filter((i) => ![logColumn, name, ...terms].includes(i));
  const withRoles = others.filter((i) => ABOUT_SERVER.test(titles[i] ?? ''));
  const certain = withRoles.filter((i) => isTitleOf('role', titles[i] ?? ''));
  const roles = new Map<number, readonly (readonly string[] | null)[]>();
  for (const i of new Set([...certain, ...withRoles])) {
    const own = readRoles(columns[i]!, rows.map(termOf), titles[i]);
    const hasRival = [...roles.values()].some((known) =>
      known.some((words, row) => words?.includes('leader') && !own[row]?.includes('leader')),
    );
    roles.set(i, hasRival ? own.map(withoutLeader) : own);
  }

  const logs = rows.map(({ line, text, cells }, place): Line => {
    const label = labels?.[place] ?? `S${place + 1}`;
    if (!label) throw new LogParseError('no-name', { line, text });
    const state = [
      ...terms.map((i) => `term ${TERM_CELL.exec(cells[i] ?? '')?.[1] ?? 'unknown'}`),
      ...[...roles.values()].flatMap((column) => column[place] ?? []),
    ].join(', ');
    const entries = (cells[logColumn] ?? '').replaceAll(/[;|]/g, ',');
    const log = entries.split('\t').every(isBlank) ? '-' : entries;
    // Without the word log, `Leader: 2` could name the second server.
    const word = /^(?:leader|领导[者人]) \d+$/i.test(`${label} ${log.trim()}`) ? ' log' : '';
    return { line, text: `${label}${state && ` (${state})`}${word}: ${log}` };
  });
  const isRead = (cell: string, i: number, row: number): boolean =>
    terms.includes(i) ? isUnknown(cell) || TERM_CELL.test(cell) : Boolean(roles.get(i)?.[row]);
  // A title can say more than the name of its column, as `Log (after the snapshot)` and `Servers that are up` do.
  const nameTitle = titles[name] ?? '';
  const saysMore = (title: string): boolean =>
    !isHarmlessTitle(/\p{Ps}.*/u.exec(title)?.[0] ?? '') ||
    (title === nameTitle && title.includes(' ') && !isTitleOf('name', title));
  const notes: ReaderNote[] = [logColumn, name, ...terms]
    .map((i) => titles[i] ?? '')
    .filter(saysMore)
    .map(noteSkipped);
  for (const i of [...terms, ...others])
    for (const [row, text] of columns[i]!.entries())
      if (!isEmptyCell(text) && !isRead(text, i, row))
        notes.push({ kind: 'left-out', text, column: titles[i] ?? '', row });
  if (!labels && (titles[0] === '' || findColumns('name', titles).length > 0))
    notes.push({ kind: 'named-by-order' });
  return { lines: [...logs, ...otherLines].toSorted((a, b) => a.line - b.line), notes };
}
