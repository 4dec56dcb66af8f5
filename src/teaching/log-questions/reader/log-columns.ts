/*
 * Reads the columns of a table, or the keys of `key=value` pairs, and rewrites each row as `S1 (leader, term 3): 1 1 2`.
 * A column is the log, the name or the current term. In any other column, the cells with a role count, and the rest is
 * left out with a note.
 */
import type { LogParseNote } from '../log-question.js';
import { isBlank } from './log-entries.js';
import {
  containsKeyword,
  CRASHED_KEYWORD_PATTERN,
  FOLLOWER_KEYWORD_PATTERN,
  LEADER_KEYWORD_PATTERN,
  isServerName,
  splitOffLabel,
} from './log-labels.js';
import { mayChangeAnswers, rolesInCell, serversNamedIn } from './log-roles.js';
import { areConsecutiveNumbers, LogParseError, repeatedIn, type Line } from './log-rows.js';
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

const statesRolesNow = (title = ''): boolean => isTitleOf('role', title) && !/\p{Ps}/u.test(title);
/** Matches a title under which `down` is about the server itself, and not about a link or a disk. */
const ABOUT_SERVER =
  /^(?:server |node |raft |current )?(?:stat(?:e|us)|health|a?live|availab|condition|running|up|mode|type|kind|note|comment|remark)\w*\??(?: ?\(.*)?$|role|^(?:节点|运行|当前)?(?:状态|健康|存活|类型|备注|说明)|角色|^$/i;
const AMBIGUOUS_ROLE = /down|dead|offline|stopped|killed|故障|离线|^\w$/i;

/**
 * Returns the roles in each cell, or null if the cell is not understood. An ambiguous word needs a fitting title, or a
 * whole column of roles with a clear one. Several leaders are left out, because the answers have only one. If a title
 * such as Role gives two of them one term, they stay, and the table is refused.
 */
function readRoles(cells: readonly string[], terms: readonly string[], title = '') {
  const all = cells.map((cell) => (isUnknown(cell) ? [] : rolesInCell(cell)));
  const [isCertain, hasOnlyRoles] = [statesRolesNow(title), !all.includes(null)];
  const isClear = (cell: string): boolean =>
    !AMBIGUOUS_ROLE.test(cell) || (ABOUT_SERVER.test(title) && (cell.length > 1 || hasOnlyRoles));
  const hasClearRole = cells.some((cell) => isClear(cell) && containsKeyword(ROLE, cell));
  const areAllClear = isCertain || (hasOnlyRoles && hasClearRole && !REFERS.test(title));
  const roles = all.map((words, row) => (areAllClear || isClear(cells[row]!) ? words : null));
  const ledTerms = terms.filter((_, row) => roles[row]?.includes('leader'));
  const shareTerm = [...repeatedIn(ledTerms)].some((term) => term !== 'unknown');
  return ledTerms.length < 2 || (isCertain && shareTerm) ? roles : roles.map(withoutLeader);
}

const withoutLeader = (roles: readonly string[] | null): readonly string[] | null =>
  roles?.includes('leader') ? (roles.length > 1 ? ['crashed'] : null) : roles;

/** With `guessesRoles`, roles count under any title. They may be those of another time, as under `Role in term 2`. */
export function rewriteTable(
  { titles, logColumn, rows, otherLines }: ServerTable,
  guessesRoles: boolean,
): { lines: readonly Line[]; notes: readonly LogParseNote[] } {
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
  const certain = others.filter((i) => statesRolesNow(titles[i]));
  const roles = new Map<number, readonly (readonly string[] | null)[]>();
  for (const i of new Set([...certain, ...(guessesRoles ? others : [])])) {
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
  const titleOf = (i: number): string => titles[i] || `#${i + 1} (${columns[i]!.find(Boolean)})`;
  const hasRoles = (i: number): boolean => roles.get(i)?.some((words) => words?.length) ?? false;
  const guessed = others.filter((i) => !certain.includes(i) && hasRoles(i));
  const read = [...terms, ...certain, ...guessed];
  const isLeftOut = (cell: string, i: number, row: number): boolean =>
    terms.includes(i) ? !isUnknown(cell) && !TERM_CELL.test(cell) : !roles.get(i)?.[row];
  const leftOutOf = (i: number) => columns[i]!.filter((cell, row) => isLeftOut(cell, i, row));
  const skipped = others
    .filter((i) => !read.includes(i) && (titles[i] || !columns[i]!.every(isBlank)))
    .filter((i) => columns[i]!.every(isUnknown) || leftOutOf(i).length > 0);
  const notes = read.flatMap((i): LogParseNote | [] => {
    const cells = [...new Set(leftOutOf(i))];
    return cells.length > 0 ? { kind: 'cells-skipped', columns: [titleOf(i)], cells } : [];
  });
  if (skipped.length > 0) notes.unshift({ kind: 'columns-skipped', columns: skipped.map(titleOf) });
  if (guessed.length > 0) notes.push({ kind: 'roles-guessed', columns: guessed.map(titleOf) });
  if (!labels && (titles[0] === '' || findColumns('name', titles).length > 0))
    notes.push({ kind: 'named-by-order' });
  return { lines: [...logs, ...otherLines].toSorted((a, b) => a.line - b.line), notes };
}
