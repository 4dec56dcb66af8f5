/* Finds the rows of indexes, such as one under each log, and a heading row that names the column of logs. */
import { countRowEntries, filledCellsOf } from './log-entries.js';
import {
  isFreeFormName,
  containsKeyword,
  FOLLOWER_KEYWORD_PATTERN,
  isLogLabel,
  isTermLabel,
} from './log-labels.js';
import { isRoleName, joinLabelsWithNextRow, fitsPlace } from './log-names.js';
import { LOG_QUESTION_LIMITS, type LogParseNote } from '../log-question.js';
import { isIndexLabel } from './log-row-kinds.js';
import {
  areConsecutiveNumbers,
  rowOf,
  LogParseError,
  noteSkipped,
  wordsOf,
  type Row,
  type RowsWithNotes,
  isLoneLabel,
} from './log-rows.js';
import { isTitleOf } from './log-titles.js';

type Table = RowsWithNotes & { readonly heading?: Row; readonly firstIndex?: number };

const LOG_COLUMN = /^(?:logs?|(?:log )?(?:terms|entries)|日志)$/i;
/** The word in `Entry 1` and `e1` */
export const WORD_BEFORE_INDEX =
  /(?:\b(?:index|idx|entry|term|log|[eit])|索引|条目)[ _[]?(?=\d)|\]$/gi;
const SECOND_NAME = /^\D*2\W?$|^\W?b\W?$/i;
const firstColumnCountsUp = (rows: readonly Row[]) =>
  rows.length > 1 && areConsecutiveNumbers(rows.map((row) => wordsOf(row)[0] ?? ''));
const hasEmptyCorner = ({ label, body }: Row): boolean => label === '' && /^ *[\t,]/.test(body);
const areNamed = (logs: readonly Row[]) => logs.every(({ label }) => label !== '');

export function splitOffHeading(headingRows: readonly Row[], logRows: readonly Row[]): Table {
  const { headings, logs } = withIndexRowsAsHeading(headingRows, logRows);
  const [labelled, second] = headings;
  if (second) throw new LogParseError('given-twice', second, second.label);
  const all = joinLabelsWithNextRow([...headings, ...logs]);
  const [first] = all;
  const others = joinLabelsWithNextRow(all.slice(1));
  if (!first) return { rows: [], notes: [] };
  const kind = labelled ? 'heading' : kindOfFirstRow(first, others);
  if (kind === 'heading') return readHeading(first, others);
  const doubtful = kind === 'probably-log' ? first : all.find((row) => mayNumberOtherRow(row, all));
  if (doubtful) {
    const asked = looksLikeLog(doubtful, all)
      ? []
      : [{ ...noteSkipped(doubtful.text), row: all.indexOf(doubtful) }];
    return { rows: all, notes: [{ kind: 'header-kept', text: doubtful.text }, ...asked] };
  }
  const isUnnamedTable =
    all.every(({ label }) => label === '') && all.some(({ body }) => body.includes('\t'));
  const mayBeNumbered = isUnnamedTable && firstColumnCountsUp(all);
  return { rows: all, notes: mayBeNumbered ? [{ kind: 'first-column-as-terms' }] : [] };
}

/** True for a row that counts up, if it is a list in brackets, or if all other logs are copies of its beginning. */
const looksLikeLog = (row: Row, rows: readonly Row[]): boolean =>
  row.text.startsWith('[') ||
  (!hasEmptyCorner(row) &&
    rows.every((other) => filledCellsOf(other).every((cell, i) => cell === filledCellsOf(row)[i])));

/** True for an unnamed row 1 2 3 that is exactly as long as another log. */
function mayNumberOtherRow(row: Row, rows: readonly Row[]): boolean {
  const numbers = wordsOf(row);
  const fits = (log: Row) =>
    log.line !== row.line && !countsUp(log) && countRowEntries(log) === numbers.length;
  const mayBeIndexes = countsUp(row) && numbers[0] === '1' && numbers.length > 2;
  return mayBeIndexes && rows.some(fits);
}

function kindOfFirstRow(first: Row, logs: readonly Row[]): 'heading' | 'log' | 'probably-log' {
  const [top] = logs;
  const numbers = wordsOf(first);
  if (!top || top.line === first.line || !areConsecutiveNumbers(numbers)) return 'log';
  const startsAtOne = Number(numbers[0]) === 1;
  const spansLogs = logs.every((log) => countRowEntries(log) <= numbers.length);
  if (areNamed(logs)) {
    const hasOtherWord =
      isFreeFormName(first.name) &&
      !isRoleName(first.name) &&
      numbers.length > 1 &&
      logs.every(({ name }) => !isFreeFormName(name) || isRoleName(name));
    // If the next row is named S2 and there is no S1, treat the first row as S1's log instead of a heading.
    const mayBeS1 = SECOND_NAME.test(top.name) && !logs.some(({ name }) => name.endsWith('1'));
    const standsOut = (first.label === '' || hasOtherWord) && !mayBeS1;
    return standsOut && (spansLogs || startsAtOne) ? 'heading' : 'log';
  }
  const minIndexes = first.body.includes('\t') ? 2 : 3;
  if (!spansLogs || numbers.length < minIndexes)
    return hasEmptyCorner(first) && numbers.length > 1 ? 'probably-log' : 'log';
  if (isFreeFormName(first.name)) throw new LogParseError('no-name', top);
  if (first.label !== '') return 'log';
  // Few logs start with 1 2 3 4, or with 10 11 12 above lower terms, so assume a heading if a cluster remains.
  const start = Number(numbers[0]);
  const isAboveTerms = start >= 10 && logs.flatMap(wordsOf).every((term) => Number(term) < start);
  const isLikelyHeading =
    (isAboveTerms || (startsAtOne && numbers.length > 3)) &&
    logs.length >= LOG_QUESTION_LIMITS.minServers;
  return isLikelyHeading && !first.text.startsWith('[') ? 'heading' : 'probably-log';
}

function readHeading(heading: Row, rows: readonly Row[]): Table {
  const columns = wordsOf({
    ...heading,
    body: heading.body.replace(/^- /, '').replaceAll(WORD_BEFORE_INDEX, ''),
  });
  const namesLogs = LOG_COLUMN.test(columns.join(' ')) || isTitleOf('log', heading.body.trim());
  if (namesLogs && areNamed(rows)) return { rows, notes: [] };
  if (!areConsecutiveNumbers(columns)) throw new LogParseError('other-columns', heading);
  const first = Number(columns[0]);
  const note: LogParseNote = { kind: 'header-skipped', first };
  const table = { heading, firstIndex: first, rows, notes: [note] };
  if (areNamed(rows)) return table;
  // Only an empty corner sets a heading apart from logs without labels.
  const mayBeLog = !hasEmptyCorner(heading) && rows.every(isBare);
  if (heading.label === '')
    return mayBeLog ? { ...table, notes: [note, noteSkipped(heading.text)] } : table;

  const hasRowNumbers = firstColumnCountsUp(rows);
  const mayNameRows = heading.label === '#' ? hasRowNumbers : !isIndexLabel(heading.label);
  if (mayNameRows) {
    if (!hasRowNumbers) throw new LogParseError('no-name', rows[0] ?? heading);
    const logs = rows.map((row) => rowOf(row, `S${row.body.trimStart()}`));
    return { ...table, rows: logs, notes: [note, { kind: 'first-column-as-names' }] };
  }
  if (!hasRowNumbers) return table;
  const tooLong = rows.find((row) => countRowEntries(row) > columns.length);
  if (tooLong) throw new LogParseError('no-name', tooLong);
  return { ...table, notes: [note, { kind: 'first-column-as-terms' }] };
}

const hasBareEntries = ({ body }: Row): boolean => /^[\d\s,]*$/.test(body);
const isBare = (row: Row): boolean => row.label === '' && hasBareEntries(row);
const isPartOfBlock = (row: Row): boolean =>
  isLoneLabel(row) || isTermLabel(row.label) || isLogLabel(row.label);
const countsUp = (row: Row): boolean =>
  row.label === '' && areConsecutiveNumbers(filledCellsOf(row));

/**
 * True if rows that count up may be logs without a role. A role is not a name, so among logs that have only roles, just
 * the layout shows indexes: a row for each log, a last row that numbers the longest log, or one row below a cluster in
 * which even the followers are labelled.
 */
function mayBeLogsWithoutRoles(counting: readonly Row[], logs: readonly Row[]): boolean {
  const areWrittenAlike =
    logs.some((log) => countRowEntries(log) > 0 && hasBareEntries(log)) || !counting.every(isBare);
  if (!areWrittenAlike || logs.some(({ name }) => name !== '')) return false;
  const filled = logs.filter((log) => countRowEntries(log) > 0);
  const isCluster = logs.length >= LOG_QUESTION_LIMITS.minServers;
  const hasRowForEachLog =
    counting.length > 1 &&
    filled.every((log, i) => countRowEntries(log) === filledCellsOf(counting[i]).length);
  if (hasRowForEachLog)
    return !isCluster && filled.every((log) => areConsecutiveNumbers(filledCellsOf(log)));
  const hasFollower = logs.some(({ label }) => containsKeyword(FOLLOWER_KEYWORD_PATTERN, label));
  const isBelowLogs = counting.every((row) => logs.every((log) => log.line < row.line));
  const indexes = filledCellsOf(counting[0]);
  const numbersLongestLog =
    indexes[0] === '1' && indexes.length === Math.max(...logs.map((log) => countRowEntries(log)));
  if (isBelowLogs && numbersLongestLog && logs.every(({ label }) => label !== '')) return false;
  return !(isCluster && hasFollower && (isBelowLogs || counting.length === logs.length));
}

/**
 * Returns the rows without a label that count up, and that stand out from the logs, because each log has a label or
 * marked entries. A row that comes first and alone is left to the rules for a table's heading.
 */
function unlabelledIndexRows(rows: readonly Row[]): readonly Row[] {
  const hasOwnLine = (row: Row) => rows.every((other) => other === row || other.line !== row.line);
  const counting = rows.filter((row) => countsUp(row) && hasOwnLine(row));
  const areLogsNamed = rows.every((row) => counting.includes(row) || row.label !== '');
  const found = areLogsNamed ? counting : counting.filter(isBare);
  const logs = rows.filter((row) => !found.includes(row));
  const isTableHeading = found.length === 1 && found[0] === rows[0];
  // Between S1 and S3, a row without a name is S2’s log.
  const last = logs.at(-1);
  const areCountedAsServers =
    last !== undefined && fitsPlace(last, rows.length - 1) && last === rows.at(-1);
  if (logs.length < 2 || isTableHeading || areCountedAsServers) return [];
  const filled = logs.filter((log) => countRowEntries(log) > 0);
  if (logs.some(isLoneLabel) || filled.length === 0 || filled.some(isBare)) return [];
  if (mayBeLogsWithoutRoles(found, logs)) return [];
  const numbersLog = (row: Row): boolean => {
    const neighbours = [-1, 1].flatMap((step) => rows[rows.indexOf(row) + step] ?? []);
    const { length } = filledCellsOf(row);
    return (
      neighbours.every((other) => logs.includes(other)) &&
      (neighbours.some((log) => countRowEntries(log) === length) ||
        logs.every((log) => countRowEntries(log) <= length))
    );
  };
  return found.every(numbersLog) && found.some((row) => filledCellsOf(row).length > 1) ? found : [];
}

/**
 * Moves the rows of indexes out of the logs, and keeps the longest as the heading. Throws if they start at different
 * indexes.
 */
function withIndexRowsAsHeading(headings: readonly Row[], logs: readonly Row[]) {
  const unlabelled = headings.length === 0 ? unlabelledIndexRows(logs) : [];
  const hasOneForEachLog =
    headings.length > 1 &&
    headings.length <= logs.length &&
    headings.every(({ label }) => isIndexLabel(label)) &&
    !logs.some(isPartOfBlock);
  const indexRows = (hasOneForEachLog ? headings : unlabelled).filter(
    (row) => filledCellsOf(row).length > 0,
  );
  const [longest] = indexRows.toSorted((a, b) => filledCellsOf(b).length - filledCellsOf(a).length);
  if (longest === undefined) return { headings, logs };
  const misfit = indexRows.find((row) =>
    filledCellsOf(row).some((index, i) => index !== filledCellsOf(longest)[i]),
  );
  if (misfit) throw new LogParseError('other-columns', misfit);
  return { headings: [longest], logs: logs.filter((row) => !unlabelled.includes(row)) };
}
