/*
 * Reads the columns of a table, or the keys of `key=value` pairs, and rewrites each row as `S1 (leader, term 3): 1 1 2`.
 * A column is the log, the name or the current term. In any other column, the cells with a role count, and the rest is
 * left out with a note.
 */
import { COLUMN_NOTE_KINDS, type ColumnNote, type LogParseNote } from '../log-question.js';
import { isBlank } from './log-entries.js';
import {
  CRASHED_KEYWORD_PATTERN,
  FOLLOWER_KEYWORD_PATTERN,
  LEADER_KEYWORD_PATTERN,
  isServerName,
  splitOffLabel,
} from './log-labels.js';
import { mayChangeAnswers, rolesInCell } from './log-roles.js';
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

function findNameColumn(titles: readonly string[], columns: readonly string[][]): number {
  const usable = columns.map(
    (cells) =>
      (cells.length === 1 || new Set(cells).size > 1) &&
      cells.every((cell) => cell === '' || isLabel(cell)),
  );
  const [titled] = findColumns(
    'name',
    titles.map((title, i) => (usable[i] ? title : '')),
  );
  const mayBeNames = (cells: readonly string[], i: number): boolean =>
    usable[i]! && !/vote|投/i.test(titles[i] ?? '') && looksLikeNames(cells, i);
  return titled ?? columns.findIndex(mayBeNames);
}

const statesRolesNow = (title = ''): boolean => isTitleOf('role', title) && !/\p{Ps}/u.test(title);

/**
 * Returns the roles in each cell, or null if the cell is not understood. Several leaders are left out, because the
 * answers have only one. If a title such as Role gives two of them one term, they stay, and the table is refused.
 */
function readRoles(cells: readonly string[], isCertain: boolean, terms: readonly string[]) {
  const roles = cells.map((cell) => (isUnknown(cell) ? [] : rolesInCell(cell)));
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
    (i, _, all) =>
      all.length === 1 && columns[i]!.every((cell) => isUnknown(cell) || TERM_CELL.test(cell)),
  );
  const name = findNameColumn(
    titles,
    columns.map((cells, i) => ([logColumn, ...terms].includes(i) ? cells.map(() => '') : cells)),
  );
  const hasOneTerm = otherLines.some(({ text }) => /^\D*(?:term|任期)\D*\d+\D*$/i.test(text));
  const termOf = ({ cells }: TableRow): string =>
    TERM_CELL.exec(cells[terms[0] ?? -1] ?? '')?.[1] ?? (hasOneTerm ? 'shared' : 'unknown');
  const others = [...columns.keys()].filter((i) => ![logColumn, name, ...terms].includes(i));
  const certain = others.filter((i) => statesRolesNow(titles[i]));
  const roles = new Map<number, readonly (readonly string[] | null)[]>();
  for (const i of new Set([...certain, ...(guessesRoles ? others : [])])) {
    const own = readRoles(columns[i]!, certain.includes(i), rows.map(termOf));
    const hasRival = [...roles.values()].some((known) =>
      known.some((words, row) => words?.includes('leader') && !own[row]?.includes('leader')),
    );
    roles.set(i, hasRival ? own.map(withoutLeader) : own);
  }

  const logs = rows.map(({ line, text, cells }, place): Line => {
    const label = name < 0 ? `S${place + 1}` : labelIn(cells[name] ?? '');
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
  function noteKindOf(i: number): ColumnNote['kind'] | null {
    const cells = roles.get(i) ?? [null];
    if (!titles[i] && columns[i]!.every(isBlank)) return null;
    if (!cells.some((words) => words?.length)) {
      const isUnused = !certain.includes(i) && columns[i]!.every(isUnknown);
      return isUnused || cells.includes(null) ? 'columns-skipped' : null;
    }
    if (!certain.includes(i)) return 'roles-guessed';
    return cells.includes(null) ? 'cells-skipped' : null;
  }
  const notes = COLUMN_NOTE_KINDS.flatMap((kind): LogParseNote | [] => {
    const named = others
      .filter((i) => noteKindOf(i) === kind)
      .map((i) => titles[i] || `#${i + 1} (${columns[i]!.find(Boolean)})`);
    return named.length === 0 ? [] : { kind, columns: named };
  });
  const hasUnusedNames = name < 0 && (titles[0] === '' || findColumns('name', titles).length > 0);
  return {
    lines: [...logs, ...otherLines].toSorted((a, b) => a.line - b.line),
    notes: hasUnusedNames ? [...notes, { kind: 'named-by-order' }] : notes,
  };
}
