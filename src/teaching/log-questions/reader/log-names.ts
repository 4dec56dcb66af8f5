/* The names of the logs. Names that cannot tell the logs apart are replaced by S1, S2 and so on. */
import {
  AFTER_NAME,
  containsKeyword,
  FOLLOWER_KEYWORD_PATTERN,
  hasServer,
  styleOf,
  isFollower,
  isFreeFormName,
  isServerName,
  matchesWholeText,
  normalizeServerLabel,
  LEADER_KEYWORD_PATTERN,
} from './log-labels.js';
import { LOG_QUESTION_LIMITS, type LogParseNote } from '../log-question.js';
import { serversNamedIn } from './log-roles.js';
import {
  areConsecutiveNumbers,
  hasNoEntries,
  rowOf,
  TERM_SEQUENCE_REGEX,
  LogParseError,
  isLoneLabel,
  repeatedIn,
  type Row,
  type RowsWithNotes,
} from './log-rows.js';
import { serverName } from '../term-logs.js';

const numbersIn = (rows: readonly Row[], pattern: RegExp) =>
  rows.flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
const areRowNumbers = (numbers: readonly string[]) =>
  numbers.length > 1 && areConsecutiveNumbers(numbers);

const FOLLOWER_NUMBER = new RegExp(String.raw`^${FOLLOWER_KEYWORD_PATTERN} (\d+)`, 'iu');
const UNCLEAR_FOLLOWER = new RegExp(
  String.raw`${FOLLOWER_NUMBER.source}(?!\d|${AFTER_NAME})[^|;]*$`,
  'iu',
);
/** Matches a leader's row whose first cell includes a term, as those of its followers then do. */
const TERM_IN_FIRST_CELL = String.raw`^${LEADER_KEYWORD_PATTERN} \d\S*[\t,]`;

/** Returns the rows like `follower 1 1 2` in which the first number is a term, and not the follower's number. */
function followersWithoutNumbers(rows: readonly Row[]): readonly Row[] {
  const unclear = rows.filter(({ text }) => UNCLEAR_FOLLOWER.test(text));
  if (
    rows.some(({ label, text }) => isFollower(label) || containsKeyword(TERM_IN_FIRST_CELL, text))
  )
    return unclear;
  const numbers = numbersIn(rows, FOLLOWER_NUMBER);
  const hasNameCells =
    new Set(numbers).size === numbers.length && rows.some(({ name }) => FOLLOWER_NUMBER.test(name));
  return hasNameCells || areRowNumbers(numbers) ? [] : unclear;
}

/**
 * Returns the rows like `1:1 1 2` in which the number before the colon is a server's name. This requires those numbers
 * to count up from row to row; otherwise `1:1` is an index and a term.
 */
function rowsWithNumbers(rows: readonly Row[]): readonly Row[] {
  const unclear = rows.filter(({ text }) => /^\d:(?:[^:\p{L}]*|empty|空)$/u.test(text));
  return areRowNumbers(numbersIn(unclear, /^(\d)/)) ? unclear : [];
}

const LIST_NUMBER = /^[|\s]*[([]?(\d)[.)\]](?!\d)/;

/** Returns the rows whose list number, such as `(2)`, is a name. If every number has brackets, they are terms instead. */
function listItemsOf(rows: readonly Row[]): readonly Row[] {
  const items = rows.filter(({ text }) => LIST_NUMBER.test(text));
  const hasBareNumber = items.some(({ text }) => /(?<![([])\b\d/.test(text));
  return hasBareNumber && areRowNumbers(numbersIn(items, LIST_NUMBER)) ? items : [];
}

/** Removes the space from a name such as `S 1` at the start of a row. Other rows are returned unchanged. */
function withNameJoined(row: Row): Row {
  if (row.label.length !== 1 || !/^[|\s]*[a-z] +\d/i.test(row.text)) return row;
  const text = row.text.replace(/(?<=[a-z]) +/i, '');
  const joined = rowOf({ ...row, text }, row.label + row.body);
  // Adjust the indent so that the terms keep their columns.
  const indent = row.indent + row.text.length - text.length;
  return /^[a-z]\d$/i.test(joined.name) ? { ...joined, indent } : row;
}

/**
 * Rejoins names such as `S 1`, which result from copying S₁ from a PDF. The number is part of the name if a colon
 * follows or if it distinguishes the rows.
 */
export function rejoinSplitServerNames(written: readonly Row[]): RowsWithNotes {
  const named = written.map(withNameJoined).filter(({ name }) => name !== '');
  const sharedStyles = repeatedIn(named.map(styleOf));
  const repeatedNames = repeatedIn(named.map(({ name }) => name));
  const unclearStyles = new Set(named.filter(({ name }) => repeatedNames.has(name)).map(styleOf));
  const notes: LogParseNote[] = [];
  const rows = written.map((row) => {
    const joined = withNameJoined(row);
    if (joined === row || /^\d *(?:\(.*\) *)?[:=](?: +(?!\p{L})|$)/u.test(row.body)) return joined;
    const areDistinct = sharedStyles.has(styleOf(joined)) && !unclearStyles.has(styleOf(joined));
    if (areDistinct && (!isRoleName(row.name) || row.body.includes(':'))) {
      if (!/[:=]/.test(row.body)) notes.push({ kind: 'first-column-as-names' });
      return joined;
    }
    if (!areDistinct && normalizeServerLabel(row.name) !== 's') return row;
    if (named.length === 1) throw new LogParseError('no-name', row);
    notes.push({ kind: 'first-column-as-terms' });
    return row;
  });
  return { rows, notes };
}

/** Decides whether each row's first number is part of its label or a term, by comparing the rows. */
export function disambiguateLeadingNumbers(rows: readonly Row[]): RowsWithNotes {
  const followers = followersWithoutNumbers(rows);
  const unspaced = new Set([...followers, ...rowsWithNumbers(rows)]);
  const items = new Set(listItemsOf(rows).filter(({ label }) => label === ''));
  return {
    rows: rows.map((row) => {
      if (items.has(row)) return rowOf(row, row.body.replace(LIST_NUMBER, '$&:'));
      return unspaced.has(row) ? rowOf(row, row.text.replace(/[ :]/, ': ')) : row;
    }),
    notes: followers.length > 0 ? [{ kind: 'first-column-as-terms' }] : [],
  };
}

/** Joins each label with the entries on the line below it, if all labels are on lines of their own. */
export function joinLabelsWithNextRow(rows: readonly Row[]): readonly Row[] {
  const isBelowLabel = (i: number) => {
    const [above, row] = [rows[i - 1], rows[i]];
    return above !== undefined && isLoneLabel(above) && row?.label === '' && above.line < row.line;
  };
  if (!rows.every((row, i) => isLoneLabel(row) || isBelowLabel(i))) return rows;
  return rows.flatMap((row, i) => {
    const below = isBelowLabel(i + 1) ? rows[i + 1] : undefined;
    const rolesAfter = [row.rolesAfter, below?.rolesAfter].join('');
    return isBelowLabel(i)
      ? []
      : {
          ...below,
          ...row,
          body: below?.body ?? '',
          rolesAfter,
          commands: below?.commands ?? [],
          entriesLine: (below ?? row).line,
        };
  });
}

/** `1.`, `(1)` and `s1` all mean S1. */
const NUMBER_AS_NAME = /^(?:s|\W)?(\d+)\W?$/i;
const FIRST_WORD = /\p{L}+/u;
/** Returns a row's server name, or its role if it has no name, as in Figure 7. */
const nameOf = ({ name, label }: Row) =>
  name.replace(NUMBER_AS_NAME, 'S$1') || (FIRST_WORD.exec(label)?.[0] ?? '');

export const isRoleName = (name: string): boolean =>
  matchesWholeText(
    '(?:[lfc]|follower|candidate|primary|master|backup|[跟追]随者|候选[人者]|[主从]节点|备份)',
    name,
  );
/** True if a row's name matches its position, such as `S2` or `B` in the second row. */
export const fitsPlace = ({ name }: Row, server: number): boolean =>
  [`${server + 1}`, 'abcdefg'[server]].includes(normalizeServerLabel(name));

/**
 * True for a row without entries that is not clearly an empty log, such as `Answer:`, `leader:` or `x` (unlike `S2:`).
 */
function isStrayWord(row: Row, server: number, logs: readonly Row[]): boolean {
  if (!hasNoEntries(row)) return false;
  // Above a named server, a lone role may describe that server or the one before it.
  if (server > 0 && row.name === '' && isServerName(logs[server + 1]?.name ?? '')) return true;
  if (isFollower(row.label) || isRoleName(row.name) || fitsPlace(row, server)) return false;
  if (logs.length > 1 && logs.every(({ label }) => label === row.label)) return false;
  // Accept a named second or third row out of three as an empty log, because the input would be padded to three logs
  // anyway.
  if (row.name !== '' && server > 0 && logs.length === LOG_QUESTION_LIMITS.minServers) return false;
  // A lone letter is a name among letters like x and y, but not if it breaks a sequence like A, B.
  if (row.text.length === 1)
    return logs.length === 1 || logs.some((log, i) => log.name.length !== 1 || fitsPlace(log, i));
  if (row.name !== '') return isFreeFormName(row.name);
  return (
    server > 0 || logs.some(({ label, name }) => label === '' || normalizeServerLabel(name) === '1')
  );
}

/** True if a row can be a log although its name differs in style from the others: `L: 1` is, but `Servers: 3` is not. */
function canBeLog(row: Row, server: number): boolean {
  const mayBeHeading = /^\p{L}+ 1[ ,]+2[ ,]+3/u.test(row.text);
  if (isRoleName(row.name)) return true;
  if (mayBeHeading) return false;
  return fitsPlace(row, server) || TERM_SEQUENCE_REGEX.test(row.body);
}

/** Throws if a row with a missing or repeated name could be the continuation of another log. */
function checkOneLogPerRow(logs: readonly Row[]): void {
  const names = logs.map(nameOf);
  const lastNameCountsRows = logs.findLastIndex(fitsPlace) === logs.length - 1;
  const hasOneName = names.every((name) => name === names[0]) || names.slice(1).join('') === '';
  // In a numbered list (`2. 1 1`), always check the rows, because an unnamed row `1.` could be term 1 or an empty list
  // item.
  const mayBeListNumber = logs.some(({ label }) => /^\d\.$/.test(label)) && names.includes('');
  if ((lastNameCountsRows || hasOneName) && !mayBeListNumber) return;
  for (const [server, row] of logs.entries()) {
    if (row.label === '') throw new LogParseError('no-name', row);
    if (names.indexOf(nameOf(row)) < server && !isRoleName(nameOf(row)))
      throw new LogParseError('given-twice', row, row.label);
  }
}

/** Returns the servers in a label, remark or title, but not those of a sentence such as `S1 lacks it`. */
const serversIn = (text: string): readonly string[] =>
  serversNamedIn(text.replace(/\d (?!and|log)[a-z]{2}[^:]*$|.*\?.*/, ''));

/** Numbers the rows in order, unless the text numbers them differently. Throws if it does that for only some rows. */
function numberRows(logs: readonly Row[], titles: readonly Row[]): string[] {
  const usual = logs.map((_, server) => serverName(server));
  const listed = titles.flatMap(({ text }) => serversIn(text));
  const given = logs.map((row, server) => {
    // A Markdown list may number all its items `1.`.
    const labels = [row.text.replace(row.body.trim(), ' '), row.label === '1.' ? '' : nameOf(row)];
    const [own = ''] = labels.flatMap(serversIn);
    return own || (listed.length === logs.length ? listed[server]! : '');
  });
  // The second row of S1, S1, S3 has a typing error, because the last name confirms the number of servers.
  const hasRepeats = repeatedIn(given.filter(Boolean)).size > 0 && given.at(-1) !== usual.at(-1);
  const isMisplaced = (name: string, i: number) => ![-1, i].includes(given.indexOf(name));
  if (!hasRepeats && ![...new Set([...usual, 'S2', 'S3'])].some(isMisplaced)) return usual;
  const at = given.findIndex((name, i) => name === '' || given.indexOf(name) < i);
  if (at < 0) return given;
  throw new LogParseError(given[at] ? 'given-twice' : 'no-name', logs[at]!, given[at] || undefined);
}

const isUsable = (name: string) => name !== '' && name.length <= LOG_QUESTION_LIMITS.maxNameLength;

export function readNames(logs: readonly Row[], titles: readonly Row[]) {
  const stray = logs.find(isStrayWord);
  if (stray) throw new LogParseError('unclear-empty-log', stray);
  const named = logs.filter(({ name }) => name !== '');
  const typical = named[Math.floor(named.length / 2)];
  if (!typical || logs.length === 1) return { names: numberRows(logs, titles), notes: [] };

  const oddRows = named.filter((row) => styleOf(row) !== styleOf(typical));
  const rowsBesides = (name: string): Row[] => named.filter((row) => row.name !== name);
  const isRespelled = ({ name }: Row): boolean => hasServer(rowsBesides(name), name);
  const unclear = oddRows.find((row) => !canBeLog(row, logs.indexOf(row)) || isRespelled(row));
  if (unclear) throw new LogParseError('not-a-log', unclear);
  checkOneLogPerRow(logs);

  const names = logs.map(nameOf);
  const areUsable = names.every(isUsable) && repeatedIn(names).size === 0;
  // Labels such as `1:` may only count the rows, as in `1: 1 2 <- server 3`.
  const mayCountRows = logs.every(({ name }) => /^\W?\d\W?$/.test(name));
  const numbered = areUsable && !mayCountRows ? names : numberRows(logs, titles);
  const isInOrder = numbered.every((name, server) => name === serverName(server));
  if (!areUsable || (mayCountRows && !isInOrder && numbered.includes(names[0]!)))
    return { names: numbered, notes: isInOrder ? [{ kind: 'named-by-order' } as const] : [] };
  return { names, notes: [] };
}
