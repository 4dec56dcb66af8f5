/* Finds the cells of a row whose separators do not match the heading's, if only one reading is possible. */
import { isUnknown } from './log-columns.js';
import { BEFORE_LEADER, isServerName, SERVER_KEYWORD_PATTERN } from './log-labels.js';
import { sealed, unsealed } from './log-lines.js';
import { rolesInCell } from './log-roles.js';
import { isAboutNumbers, isAboutWords, isTitleOf } from './log-titles.js';

/** Every piece is tried in every column, so their number is limited. */
const MAX_PIECES = 30;

/** True for a list in brackets, and for several numbers in one cell. */
export const isList = (piece: string): boolean =>
  /^\p{Ps}[\s\p{Ps}]*(?:t?\d|\p{Pe})|^t?\d[^\s,]*[\s,]+t?\d/iu.test(piece);
const isNumber = (piece = ''): boolean => /^t?\d(?!\d* ?(?:entr|[条个]))/i.test(piece);
const isWord = (piece: string): boolean => !isList(piece) && !isNumber(piece) && !isUnknown(piece);

/** Matches the spaces in `1, 1, 2`, `(1,1) (2,1)`, `S1 (leader)`, `Node 1`, `New leader` and `2 entries`. */
const SPACE_IN_PIECE = new RegExp(
  String.raw`(?<=\d,|^${BEFORE_LEADER}) | (?=\(\p{L}{2}|entr|[条个])|(?<=\p{Pe},?) (?=\p{Ps})|(?<=${SERVER_KEYWORD_PATTERN}) (?=\w\b)`,
  'giu',
);
/** Splits a row at spaces and bars. In a row with bars or wider gaps, single spaces between numbers are inside a cell. */
export const piecesOf = (text: string): readonly string[] =>
  text
    .trim()
    .replaceAll(SPACE_IN_PIECE, sealed)
    .replaceAll(/(?<=\b\d+) (?=\d)/g, (space) =>
      /\S(?:\t| {2}| ?\|)\s*\S/.test(text) ? sealed(space) : space,
    )
    .split(/ = |[\s|;]+/)
    .map(unsealed);

function withNumbersJoined(pieces: readonly string[]): readonly string[] {
  const runs: string[] = [];
  for (const piece of pieces.filter(Boolean))
    runs.push(isNumber(piece) && isNumber(runs.at(-1)) ? `${runs.pop()} ${piece}` : piece);
  return runs;
}

/** What a column holds, as far as its title or the complete rows tell. */
type Content = 'name' | 'numbers' | 'roles' | 'remarks' | 'anything';

const holdsWords = (column: Content): boolean => column === 'roles' || column === 'remarks';

export function contentOf(title: string, knownCells: readonly string[]): Content {
  if (isAboutNumbers(title)) return 'numbers';
  if (isTitleOf('name', title)) return 'name';
  const words = knownCells.filter(isWord);
  if (isTitleOf('role', title) || (words.length > 0 && words.every(rolesInCell))) return 'roles';
  return isAboutWords(title) || words.length > 0 ? 'remarks' : 'anything';
}

/** Counts the names and roles that stand in a column where they belong. */
const countInPlace = (columns: readonly Content[], cells: readonly string[]): number =>
  cells.filter((cell, i) => {
    const isRole = /^(?!up$)\S+$/.test(cell) && rolesInCell(cell) !== null;
    return columns[i] === 'name' ? isServerName(cell) : columns[i] !== 'remarks' && isRole;
  }).length;

/**
 * Gives each column one piece, except that one may take several words or nothing. Beside a log without brackets,
 * only a column of words can be empty, because any other could have left its number in the log.
 */
function fill(
  columns: readonly Content[],
  pieces: readonly string[],
  log: string,
): readonly string[] | null {
  if (columns.length === 0) return pieces.every(isUnknown) ? [] : null;
  const isMarked = /^\p{Ps}|^\D*$/u.test(log);
  if (pieces.length === 0 && (isMarked || columns.every(holdsWords))) return columns.map(() => '');
  const size = pieces.length - columns.length + 1;
  function canTake(column: Content, i: number): boolean {
    if (size > 1) return pieces.slice(i, column === 'name' ? i + size : i + 1).every(isWord);
    const mayBeEmpty = isMarked
      ? column !== 'name'
      : holdsWords(column) && !columns.includes('anything');
    return size === 1 || (size === 0 && mayBeEmpty);
  }
  const fits = (cell: string, i: number): boolean =>
    columns[i] === 'numbers'
      ? !isWord(cell) && !/^\d+ \d/.test(cell)
      : !holdsWords(columns[i]!) || !isNumber(cell);
  const readings = columns
    .flatMap((column, i) =>
      canTake(column, i) ? [pieces.toSpliced(i, size, pieces.slice(i, i + size).join(' '))] : [],
    )
    .filter((cells) => cells.every(fits))
    .toSorted((a, b) => countInPlace(columns, a) - countInPlace(columns, b));
  const numbers = readings.map((cells) => cells.filter((_, i) => columns[i] === 'numbers').join());
  return new Set(numbers).size === 1 ? readings.at(-1)! : null;
}

/** Returns a row's cells, or null unless exactly one piece can be its log. `hasLists` is about the whole table. */
export function findCells(
  written: readonly string[],
  columns: readonly Content[],
  logColumn: number,
  hasLists: boolean,
): readonly string[] | null {
  const pieces = hasLists ? written : withNumbersJoined(written);
  if (Math.max(pieces.length, columns.length) > MAX_PIECES) return null;
  const readings = pieces.flatMap((log, i) => {
    if (isWord(log) || (!isList(log) && pieces.some(isList))) return [];
    const before = fill(columns.slice(0, logColumn), pieces.slice(0, i), log);
    const after = fill(columns.slice(logColumn + 1), pieces.slice(i + 1), log);
    return before && after ? [[...before, log, ...after]] : [];
  });
  const complete = readings.find((cells) => cells.every((cell, i) => cell === pieces[i]));
  const logs = new Set(readings.map((cells) => cells[logColumn]));
  return (hasLists && complete) || (logs.size === 1 ? readings[0]! : null);
}
