/* Detects a table's heading row, which lists the indexes or names the column of logs. */
import { countRowEntries } from './log-entries.js';
import { countsUp } from './log-index-rows.js';
import { isFreeFormName } from './log-labels.js';
import { isRoleName, joinLabelsWithNextRow } from './log-names.js';
import { LOG_QUESTION_LIMITS, type LogParseNote } from '../log-question.js';
import { isIndexLabel } from './log-row-kinds.js';
import {
  areConsecutiveNumbers,
  rowOf,
  LogParseError,
  wordsOf,
  type Row,
  type RowsWithNotes,
} from './log-rows.js';
import { isTitleOf } from './log-titles.js';

type Table = RowsWithNotes & { readonly heading?: Row };

const LOG_COLUMN = /^(?:logs?|(?:log )?(?:terms|entries)|日志)$/i;
/** The word in `Entry 1` and `e1` */
export const WORD_BEFORE_INDEX =
  /(?:\b(?:index|idx|entry|term|log|[eit])|索引|条目)[ _[]?(?=\d)|\]$/gi;
const SECOND_NAME = /^\D*2\W?$|^\W?b\W?$/i;
const firstColumnCountsUp = (rows: readonly Row[]) =>
  rows.length > 1 && areConsecutiveNumbers(rows.map((row) => wordsOf(row)[0] ?? ''));
const areNamed = (logs: readonly Row[]) => logs.every(({ label }) => label !== '');

export function splitOffHeading(headings: readonly Row[], logs: readonly Row[]): Table {
  const [labelled, second] = headings;
  if (second) throw new LogParseError('given-twice', second, second.label);
  const all = joinLabelsWithNextRow([...headings, ...logs]);
  const [first] = all;
  const others = joinLabelsWithNextRow(all.slice(1));
  if (!first) return { rows: [], notes: [] };
  const kind = labelled ? 'heading' : kindOfFirstRow(first, others);
  if (kind === 'heading') return readHeading(first, others);
  const doubtful = kind === 'probably-log' ? first : all.find((row) => mayNumberOtherRow(row, all));
  if (doubtful) return { rows: all, notes: [{ kind: 'header-kept', text: doubtful.text }] };
  const isUnnamedTable =
    all.every(({ label }) => label === '') && all.some(({ body }) => body.includes('\t'));
  return {
    rows: all,
    notes: isUnnamedTable && firstColumnCountsUp(all) ? [{ kind: 'first-column-as-terms' }] : [],
  };
}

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
  const hasEmptyCorner = first.label === '' && /^ *[\t,]/.test(first.body) && numbers.length > 1;
  if (!spansLogs || numbers.length < minIndexes) return hasEmptyCorner ? 'probably-log' : 'log';
  if (isFreeFormName(first.name)) throw new LogParseError('no-name', top);
  if (first.label !== '') return 'log';
  // Few logs start with 1 2 3 4, so assume a heading if enough other rows remain for a cluster.
  const isLikelyHeading =
    startsAtOne && numbers.length > 3 && logs.length >= LOG_QUESTION_LIMITS.minServers;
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
  const note: LogParseNote =
    first === 1 ? { kind: 'header-skipped' } : { kind: 'indexes-shifted', first };
  if (heading.label === '' || areNamed(rows)) return { heading, rows, notes: [note] };

  const hasRowNumbers = firstColumnCountsUp(rows);
  const mayNameRows = heading.label === '#' ? hasRowNumbers : !isIndexLabel(heading.label);
  if (mayNameRows) {
    if (!hasRowNumbers) throw new LogParseError('no-name', rows[0] ?? heading);
    const logs = rows.map((row) => rowOf(row, `S${row.body.trimStart()}`));
    return { heading, rows: logs, notes: [note, { kind: 'first-column-as-names' }] };
  }
  if (!hasRowNumbers) return { heading, rows, notes: [note] };
  const tooLong = rows.find((row) => countRowEntries(row) > columns.length);
  if (tooLong) throw new LogParseError('no-name', tooLong);
  return { heading, rows, notes: [note, { kind: 'first-column-as-terms' }] };
}
