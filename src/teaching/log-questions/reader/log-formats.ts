/* Chooses one format for the whole text. The format says where each row ends. */
import { isFollower, isServerName, SERVER_KEYWORD_PATTERN } from './log-labels.js';
import {
  areConsecutiveNumbers,
  hasNoEntries,
  isComment,
  rowOf,
  TERM_SEQUENCE_REGEX,
  LogParseError,
  wordsOf,
  type Line,
  type Row,
  type RowsWithNotes,
} from './log-rows.js';

type Format = (line: Line) => RowsWithNotes;

export function splitIntoRows(allLines: readonly Line[]): RowsWithNotes {
  const lines = withListsJoined(allLines);
  const read = chooseFormat(lines.filter((line) => !isComment(line)));
  return combine(lines.map((line) => (isComment(line) ? readOneRow(line) : read(line))));
}

function chooseFormat(lines: readonly Line[]): Format {
  if (isTable(lines)) return readTableRow;
  // The URL format and a list of lists both put all logs on one line, so choose them only if no other line contains a
  // log.
  const [logs = '', ...otherLogs] = lines
    .flatMap(partsOf)
    .filter((part) => STARTS_WITH_LOG.test(part));
  if (otherLogs.length === 0 && isAddress(logs)) return (line) => readParts(line, readAddress);
  const startsWithIndexes =
    areIndexes(logs) && otherLogs[0]?.startsWith('[[') && lines.some(({ text }) => text === logs);
  const [lists = '', ...others] = startsWithIndexes ? otherLogs : [logs, ...otherLogs];
  // Beside the logs of named servers, `[1] [2] [3]` is one row.
  const isOneRow = /^(?:\s*\[\d+\])+\s*$/.test(lists) && lines.some(isNamedLog);
  if (others.length === 0 && isListOfLists(lists) && !isOneRow)
    return (line) => readParts(line, readLists);
  return (line) => readParts(line, readOneRow);
}

function isNamedLog(line: Line): boolean {
  const { name, label, body } = rowOf(line);
  return (
    /\p{L}/u.test(label) && (isServerName(name) || isFollower(label)) && /^\W*t?\d/i.test(body)
  );
}

const combine = (readings: readonly RowsWithNotes[]): RowsWithNotes => ({
  rows: readings.flatMap(({ rows }) => rows),
  notes: readings.flatMap(({ notes }) => notes),
});
const readOneRow: Format = (line) => ({ rows: [rowOf(line)], notes: [] });

/* Plain text: `1 1 2 | 1 1 | 1 3`, or a log on each line */

const STARTS_WITH_LOG = /^(?:\W*logs *:)?\P{L}*[\d[]/iu;
/** Matches a separator between logs on one line: `|`, `;`, ` / `, or the gap before `S2:` or `S2 [1, 2]`. */
const SEPARATOR = new RegExp(
  String.raw`[|;]| / |(?<=[\d\]-])(?:, *(?=\p{L}+\d* *:(?!=))| +(?=S\d *:))|(?<=\])(?:,? and |, *| +)(?=(?:[sn]|${SERVER_KEYWORD_PATTERN} ?)\d *\[)|(?<=^[a-z] \[.*\])(?:,? and |, *)(?=[a-z] \[)`,
  'iu',
);
const partsOf = ({ text }: Line) => text.split(SEPARATOR);

function readParts(line: Line, readPart: Format): RowsWithNotes {
  const parts = partsOf(line);
  if (parts.length === 1) return readPart(line);
  // Reject `| 1 | 1 | 2 |` as ambiguous: it could be five logs (two of them empty), three logs, or one table row.
  if (parts.length > 3 && line.text.startsWith('| ') && line.text.endsWith(' |'))
    throw new LogParseError('unclear-empty-log', line);
  return readBetweenSeparators(line, parts, readPart);
}

/** An empty part is an empty log. At either end of the line, it may instead be the outside of a border. */
function readBetweenSeparators(
  line: Line,
  parts: readonly string[],
  readPart: Format,
): RowsWithNotes {
  return combine(
    parts.map((part, i) => {
      if (part.trim() !== '') return readPart({ ...line, text: part });
      const row = rowOf({ ...line, text: '-' });
      if (i > 0 && i < parts.length - 1) return { rows: [row], notes: [] };
      const impliedBy = line.text.trim().at(i === 0 ? 0 : -1)!;
      return { rows: [{ ...row, impliedBy }], notes: [{ kind: 'outer-empty-log' }] };
    }),
  );
}

/* A table: `| S1 | 1 | 1 | 2 |` on several lines */

const BAR = /[|;]/;
const tableCellsOf = ({ text }: Line) => text.replace(/^\s*\|/, '').split(BAR);
const rowsBetweenBars = (line: Line) => tableCellsOf(line).map((text) => rowOf({ ...line, text }));

function readTableRow(line: Line): RowsWithNotes {
  const parts = rowsBetweenBars(line);
  const rows = areWholeRows(parts) ? parts : [rowOf(line, tableCellsOf(line).join('\t'))];
  return { rows, notes: [] };
}

/**
 * True if the parts between bars are whole rows, as in `S1: 1 | S2: 1` and `1 1 | term: 4`, but not `Server | Index 1`.
 */
function areWholeRows([first, ...others]: readonly Row[]): boolean {
  const startsWithName = first?.label === first?.text || /^\p{L}+$/u.test(first?.text ?? '');
  return (
    !startsWithName &&
    others.some((cell) => cell.label !== '' && !hasNoEntries(cell) && !/\w=/.test(cell.text))
  );
}

const isNamedRow = ([first, ...cells]: readonly Row[]) =>
  first !== undefined &&
  first.name !== '' &&
  first.label === first.text &&
  cells.every(({ label }) => label === '');

/** True if the bars separate table cells instead of whole logs or settings. */
function isTable(lines: readonly Line[]): boolean {
  const table = lines
    .filter(({ text }) => BAR.test(text))
    .map(rowsBetweenBars)
    .filter((cells) => !areWholeRows(cells));
  const columnsWithLogs = table.flatMap((cells) =>
    cells.flatMap(({ body }, column) => (TERM_SEQUENCE_REGEX.test(body) ? column : [])),
  );
  const hasWords = table.flat().some(({ text }) => /\p{L}/u.test(text));
  if (table.length < 2) return table.some(isNamedRow);
  return hasWords || new Set(columnsWithLogs).size < 2;
}

/* The URL format: `1,1,2/1,1/1,3` */

const SLASHED_PAIRS = /^\d+\/\d+(?:,\d+\/\d+)*$/;
const isAddress = (text: string) =>
  /^[\d,/-]+$/.test(text.trim()) && !SLASHED_PAIRS.test(text.trim());

function readAddress(part: Line): RowsWithNotes {
  return isAddress(part.text)
    ? readBetweenSeparators(part, part.text.split('/'), readOneRow)
    : readOneRow(part);
}

/* A list of lists: `[[1, 1, 2], [1, 1], [1, 3]]` */

const LIST = /[([{][\d,. -]*[)\]}]/g;
const LIST_OF_LISTS = new RegExp(
  String.raw`^(?:\{?logs *:)?[([{ ]*(?:${LIST.source}[, ]*){2,}[)\]}]*$|^\[\[[\d, ]*\]\]$`,
  'i',
);
const LONE_BRACKET = /^\s*(?:[[{]|[\]}][,;]?)\s*$/;
const isListOfLists = (text: string) => LIST_OF_LISTS.test(text.trim());
const areIndexes = (text: string): boolean =>
  TERM_SEQUENCE_REGEX.test(text) && areConsecutiveNumbers(text.trim().split(/[\s,]+/));

/** Joins a JSON array of logs that spans several lines into one line. */
function withListsJoined(lines: readonly Line[]): readonly Line[] {
  const start = lines.findIndex(({ text }) => /^\s*\[/.test(text));
  const end = lines.findLastIndex(({ text }) => /\]\s*$/.test(text)) + 1;
  const text = lines
    .slice(start, end)
    .map((line) => line.text.trim())
    .join(' ')
    .replaceAll('[ ', '[');
  if (/^ *\[ *\[/.test(text) && isListOfLists(text))
    return lines.toSpliced(start, end - start, { line: lines[start]?.line ?? 1, text });
  return lines.filter((line) => !LONE_BRACKET.test(line.text));
}

function readLists(part: Line): RowsWithNotes {
  if (areIndexes(part.text)) return { rows: [rowOf(part, `index: ${part.text}`)], notes: [] };
  if (!isListOfLists(part.text)) return readOneRow(part);
  const rows = (part.text.match(LIST) ?? []).map((text) => rowOf({ ...part, text }));
  const lists = rows.map(wordsOf);
  if (lists.some((list) => list.length !== 2)) return { rows, notes: [] };
  // Detect [index, term] pairs such as `[[1,1],[2,1]]`. `[2,1]` cannot be a log, because terms never decrease.
  const hasIndexes =
    areConsecutiveNumbers(lists.map(([first = '']) => first)) &&
    lists.some(([first, second]) => Number(first) > Number(second));
  const hasTuples = rows.some(({ text }) => !text.startsWith('['));
  if (hasIndexes || hasTuples) throw new LogParseError('pairs', part);
  return { rows, notes: [{ kind: 'pairs-as-logs' }] };
}
