/* The names of the logs. Names that cannot tell the logs apart are replaced by S1, S2 and so on. */
import type { Reading } from './log-formats.js';
import {
  areAlike,
  isFollower,
  isFreeName,
  isServerName,
  isWord,
  keyOf,
  LEADER_WORD,
} from './log-labels.js';
import { LOG_QUESTION_LIMITS, type LogNote } from '../log-question.js';
import {
  countsUp,
  hasNoEntries,
  rowOf,
  SEVERAL_TERMS,
  UnreadableLogs,
  type Row,
} from './log-rows.js';
import { serverName } from '../term-logs.js';

const numbersIn = (rows: readonly Row[], pattern: RegExp) =>
  rows.flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
const areRowNumbers = (numbers: readonly string[]) => numbers.length > 1 && countsUp(numbers);

/** In `follower 1 1 2`, the first number is a term, unless the followers are numbered. */
function followersWithoutNumbers(rows: readonly Row[]): readonly Row[] {
  const unclear = rows.filter(({ text }) => /^follower \d[\d ,.-]*$/i.test(text));
  if (rows.some(({ label }) => isFollower(label))) return unclear;
  const numbers = numbersIn(rows, /^follower (\d+)/i);
  const hasNameCells =
    new Set(numbers).size === numbers.length && rows.some(({ name }) => /^follower \d/i.test(name));
  return hasNameCells || areRowNumbers(numbers) ? [] : unclear;
}

/** `1:1 1 2` starts with a name if such rows count up. Otherwise, `1:1` is a pair. */
function rowsWithNumbers(rows: readonly Row[]): readonly Row[] {
  const unclear = rows.filter(({ text }) => /^\d:(?:[^:\p{L}]*|empty|空)$/u.test(text));
  return areRowNumbers(numbersIn(unclear, /^(\d)/)) ? unclear : [];
}

const LIST_NUMBER = /^[|\s]*[([]?(\d)[.)\]](?!\d)/;

/** In a numbered list, `(2)` is always a name. If all numbers have brackets, they are terms. */
function withListNumbersAsNames(rows: readonly Row[]): readonly Row[] {
  const items = rows.filter(({ text }) => LIST_NUMBER.test(text));
  const hasBareNumber = items.some(({ text }) => /(?<![([])\b\d/.test(text));
  if (!hasBareNumber || !areRowNumbers(numbersIn(items, LIST_NUMBER))) return rows;
  return rows.map((row) =>
    items.includes(row) && row.label === ''
      ? rowOf(row, row.body.replace(LIST_NUMBER, '$&:'))
      : row,
  );
}

/** Returns the row with `S 1` read as `S1`, or the same row if it starts otherwise. */
function withNameJoined(row: Row): Row {
  if (row.label.length !== 1 || !/^[|\s]*[a-z] +\d/i.test(row.text)) return row;
  const text = row.text.replace(/(?<=[a-z]) +/i, '');
  const joined = rowOf({ ...row, text }, row.label + row.body);
  // The terms stay in their columns.
  const indent = row.indent + row.text.length - text.length;
  return /^[a-z]\d$/i.test(joined.name) ? { ...joined, indent } : row;
}

/** A PDF turns S₁ into `S 1`. The number belongs to the name if a colon follows, or if it tells the rows apart. */
export function readSplitNames(written: readonly Row[]): Reading {
  const names = written.map((row) => withNameJoined(row).name);
  const notes: LogNote[] = [];
  const rows = written.map((row) => {
    const joined = withNameJoined(row);
    if (joined === row || /^\d *(?:\(.*\) *)?[:=](?: +(?!\p{L})|$)/u.test(row.body)) return joined;
    const alike = names.filter((name) => areAlike(name, joined.name));
    const areDistinct = alike.length > 1 && new Set(alike).size === alike.length;
    if (areDistinct && (!isRoleName(row.name) || row.body.includes(':'))) {
      if (!/[:=]/.test(row.body)) notes.push({ kind: 'first-column-as-names' });
      return joined;
    }
    if (!areDistinct && keyOf(row.name) !== 's') return row;
    if (names.filter((name) => name !== '').length === 1) throw new UnreadableLogs('no-name', row);
    notes.push({ kind: 'first-column-as-terms' });
    return row;
  });
  return { rows, notes };
}

/** Finds the labels whose end shows only beside the other rows. */
export function readLeadingNumbers(rows: readonly Row[]): Reading {
  const followers = followersWithoutNumbers(rows);
  const numbered = rowsWithNumbers(rows);
  return {
    rows: withListNumbersAsNames(rows).map((row) =>
      followers.includes(row) || numbered.includes(row)
        ? rowOf(row, row.text.replace(/[ :]/, ': '))
        : row,
    ),
    notes: followers.length > 0 ? [{ kind: 'first-column-as-terms' }] : [],
  };
}

const isLoneLabel = (row: Row) => row.label !== '' && hasNoEntries(row);

/** A label may stand above its entries, if all labels do. */
export function withLabelsJoined(rows: readonly Row[]): readonly Row[] {
  const isBelowLabel = (i: number) => {
    const [above, row] = [rows[i - 1], rows[i]];
    return above !== undefined && isLoneLabel(above) && row?.label === '' && above.line < row.line;
  };
  if (!rows.every((row, i) => isLoneLabel(row) || isBelowLabel(i))) return rows;
  return rows.flatMap((row, i) => {
    const below = isBelowLabel(i + 1) ? rows[i + 1] : undefined;
    const rolesAfter = [row.rolesAfter, below?.rolesAfter].join('');
    return isBelowLabel(i) ? [] : { ...row, body: below?.body ?? '', rolesAfter };
  });
}

/** `1.`, `(1)` and `s1` all mean S1. */
const NUMBER_AS_NAME = /^(?:s|\W)?(\d+)\W?$/i;
const FIRST_WORD = /\p{L}+/u;
/** A role can stand in for a name, as in Figure 7. */
const nameOf = ({ name, label }: Row) =>
  name.replace(NUMBER_AS_NAME, 'S$1') || (FIRST_WORD.exec(label)?.[0] ?? '');

export const isRoleName = (name: string): boolean =>
  isWord('(?:[lfc]|follower|candidate|primary|master|backup|跟随者|候选人)', name);
/** `S2` or `B` in the second row */
const fitsPlace = ({ name }: Row, server: number) =>
  [`${server + 1}`, 'abcdefg'[server]].includes(keyOf(name));

/** Without entries, `S2:` is an empty log, but `Answer:`, `leader:` and `x` may be anything. */
function isStrayWord(row: Row, server: number, logs: readonly Row[]): boolean {
  if (!hasNoEntries(row) || isFollower(row.label) || isRoleName(row.name) || fitsPlace(row, server))
    return false;
  if (logs.length > 1 && logs.every(({ label }) => label === row.label)) return false;
  // A cluster has a second and a third server anyway.
  if (row.name !== '' && server > 0 && logs.length === LOG_QUESTION_LIMITS.minServers) return false;
  // A lone letter is a name beside x and y, but not out of turn beside A and B.
  if (row.text.length === 1)
    return logs.length === 1 || logs.some((log, i) => log.name.length !== 1 || fitsPlace(log, i));
  if (row.name !== '') return isFreeName(row.name);
  return server > 0 || logs.some(({ label, name }) => label === '' || keyOf(name) === '1');
}

/** Among names of another style, `L: 1` is a log, but `Servers: 3` is not. */
function isClearlyLog(row: Row, server: number): boolean {
  const mayBeHeading = /^\p{L}+ 1[ ,]+2[ ,]+3/u.test(row.text);
  if (isRoleName(row.name)) return true;
  if (mayBeHeading) return false;
  if (fitsPlace(row, server)) return true;
  return (server === 0 || isServerName(row.name)) && SEVERAL_TERMS.test(row.body);
}

/** A row without a name of its own may continue another log. This refuses it, unless the names rule that out. */
function checkOneLogPerRow(logs: readonly Row[]): void {
  const names = logs.map(nameOf);
  const lastNameCountsRows = logs.findLastIndex(fitsPlace) === logs.length - 1;
  const hasOneName = names.every((name) => name === names[0]) || names.slice(1).join('') === '';
  // Beside `2. 1 1`, a lone `1.` may be an empty log.
  const mayBeListNumber = logs.some(({ label }) => /^\d\.$/.test(label)) && names.includes('');
  if ((lastNameCountsRows || hasOneName) && !mayBeListNumber) return;
  for (const [server, row] of logs.entries()) {
    if (row.label === '') throw new UnreadableLogs('no-name', row);
    if (names.indexOf(nameOf(row)) < server && !isRoleName(nameOf(row)))
      throw new UnreadableLogs('given-twice', row, row.label);
  }
}

/** `leader: 2` */
const looksLikeSetting = ({ label, body }: Row) =>
  isWord(LEADER_WORD, label) && /^ *\d *$/.test(body);

export function readNames(logs: readonly Row[]): { names: string[]; notes: LogNote[] } {
  const stray = logs.find(isStrayWord);
  if (stray) throw new UnreadableLogs('unclear-empty-log', stray);
  const usualNames = logs.map((_, server) => serverName(server));
  const named = logs.filter(({ name }) => name !== '');
  const typical = named[Math.floor(named.length / 2)];
  if (!typical || logs.length === 1) return { names: usualNames, notes: [] };

  const oddRows = named.filter(({ name }) => !areAlike(name, typical.name));
  const unclear = oddRows.find(
    (row) =>
      !isClearlyLog(row, logs.indexOf(row)) ||
      named.some(({ name }) => name !== row.name && keyOf(name) === keyOf(row.name)),
  );
  if (unclear) throw new UnreadableLogs('not-a-log', unclear);
  checkOneLogPerRow(logs);

  const names = logs.map(nameOf);
  const isUsable = (name: string, server: number) =>
    name !== '' &&
    name.length <= LOG_QUESTION_LIMITS.maxNameLength &&
    names.indexOf(name) === server;
  if (!names.every(isUsable)) return { names: usualNames, notes: [{ kind: 'named-by-order' }] };
  // No rule can tell `Note: 2` from `Ann: 2`.
  const mayBeOtherWords =
    isFreeName(typical.name) || oddRows.length > 0 || logs.some(looksLikeSetting);
  return { names, notes: mayBeOtherWords ? [{ kind: 'read-as-servers', names }] : [] };
}
