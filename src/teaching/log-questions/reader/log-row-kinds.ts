/* Gives each row one kind, by the rules in docs/reference/log-formats.md. */
import {
  commandsIn,
  isBlank,
  parseTermCell,
  withBareCommandsMarked,
  ASSIGNMENT_COMMAND_REGEX,
  filledCellsOf,
  RAFT_KEYWORD_REGEX,
} from './log-entries.js';
import {
  hasServer,
  INDEX_KEYWORD_PATTERN,
  isFollower,
  isServerName,
  normalizeServerLabel,
  matchesWholeText,
  isLeaderLabel,
  isSettingLabel,
  TRAILING_ROLES_REGEX,
  SERVER_KEYWORD_PATTERN,
  isTermLabel,
  isFreeFormName,
  styleOf,
  containsKeyword,
} from './log-labels.js';
import {
  isSubfigureLabel,
  isSentence,
  isTitle,
  MARKED_REMARK,
  STARTS_WITH_WORD_REGEX,
  isStatementAboutCluster,
} from './log-remarks.js';
import { NON_LOG_STATE_REGEX } from './log-roles.js';
import {
  areConsecutiveNumbers,
  hasNoEntries,
  isComment,
  isEmpty,
  LogParseError,
  wordsOf,
  type Row,
  noteSkipped,
  repeatedIn,
  rowOf,
  type RowsWithNotes,
} from './log-rows.js';
import { isRoleName } from './log-names.js';

type RowKind = 'empty' | 'commands' | 'title' | 'setting' | 'heading' | 'log';
type RowsByKind = Readonly<Record<RowKind, Row[]>>;

const REPEATABLE_LABELS = ['terms?|任期', '副本'];
const SERVERS_TITLE = new RegExp(String.raw`^${SERVER_KEYWORD_PATTERN}: *\p{Lo}*$`, 'iu');
const WORD_BEFORE_INDEXES = /^\p{L}{2,}(?= +1 +2 +3[\d ]*$)/u;

/** Treats a row like `slot 1 2 3` as the index heading if it is directly above the first server's log. */
function withIndexLabel(row: Row, below: Row | undefined): Row {
  const isAboveFirst =
    below !== undefined &&
    (/^(?:\D*1|a|l)$/.test(normalizeServerLabel(below.name)) || isLeaderLabel(below.label));
  const isIndexRow = row.label === '' && isAboveFirst && WORD_BEFORE_INDEXES.test(row.text);
  return isIndexRow
    ? { ...row, label: 'index', body: row.text.replace(WORD_BEFORE_INDEXES, '') }
    : row;
}

export function classifyRows(written: readonly Row[]): RowsByKind {
  const rows = written.map((row, i) => withIndexLabel(row, written[i + 1]));
  const keywordLogs = new Set(REPEATABLE_LABELS.flatMap((label) => logsLabelled(label, rows)));
  const settings = new Set(rows.filter((row) => !keywordLogs.has(row) && isSetting(row, rows)));
  const headings = new Set(rows.filter((row) => !keywordLogs.has(row) && isHeading(row)));
  const content = rows.filter((row) => !headings.has(row) && !settings.has(row));
  const commandRows = findCommandRows(content.filter((row) => !isEmpty(row)));
  const sentences = rows.filter((row) => isSentence(row, rows));
  const skipped = new Set([...commandRows.map(({ row }) => row), ...sentences]);
  const possibleLogs = content.filter((row) => !skipped.has(row));

  function kindOf(row: Row, i: number): RowKind {
    if (isEmpty(row)) return 'empty';
    if (commandRows.some((found) => found.row === row)) return 'commands';
    if (isComment(row) || skipped.has(row)) return 'title';
    if (settings.has(row)) return 'setting';
    if (SERVERS_TITLE.test(row.text) && isServerName(rows[i + 1]?.name ?? '')) return 'title';
    if (headings.has(row)) return 'heading';
    if (isTitle(row, possibleLogs)) return 'title';
    if (isLog(row)) return 'log';
    throw new LogParseError('not-a-log', row);
  }
  const byKind: RowsByKind = {
    empty: [],
    commands: [],
    title: [],
    setting: [],
    heading: [],
    log: [],
  };
  for (const [i, row] of rows.entries()) byKind[kindOf(row, i)].push(row);
  const captions = new Set(byKind.log.filter(isSubfigureLabel));
  const commands = new Map(commandRows.map((found) => [found.log, found.commands]));
  const log = byKind.log
    .filter((row) => !captions.has(row))
    .map((row) => withRolesSplitOff({ ...row, commands: commands.get(row) ?? [] }));
  return { ...byKind, title: [...captions, ...byKind.title], log };
}

function withRolesSplitOff(log: Row): Row {
  const roles = TRAILING_ROLES_REGEX.exec(log.body);
  return roles ? { ...log, body: log.body.slice(0, roles.index), rolesAfter: roles[0] } : log;
}

function mayBeLog(row: Row): boolean {
  const words = wordsOf(row);
  const areIndexes = isHeading(row) || (words.length > 2 && areConsecutiveNumbers(words));
  return isServerName(row.name) || (parseTermCell(words[0] ?? '') > 0 && !areIndexes);
}

/**
 * Returns the rows with a label such as `term` if they are logs instead of settings or headings. That requires several
 * such rows, and no other row that could be a log.
 */
function logsLabelled(keyword: string, rows: readonly Row[]): readonly Row[] {
  const hasLabel = ({ label }: Row) => matchesWholeText(keyword, label);
  const labelled = rows.filter(hasLabel);
  return labelled.length > 1 && rows.filter(mayBeLog).every(hasLabel) ? labelled : [];
}

/**
 * True if a row is a setting, such as `leader: S1` or `leader: 1`. `leader: 1 1 2` is a log, and so is `leader: 1`
 * beside `follower: 1`, or `leader: 1(add)` beside other logs with commands.
 */
function isSetting(row: Row, rows: readonly Row[]): boolean {
  if (hasNoEntries(row) || !isSettingLabel(row.label)) return false;
  if (isTermLabel(row.label)) return true;
  const isLeader = isLeaderLabel(row.label);
  const words = wordsOf({ ...row, body: row.body.replace(MARKED_REMARK, '') });
  const startsWithEntries =
    /^t\d+$/i.test(words[0] ?? '') ||
    (isLeader && words.length > 1 && words.slice(0, 2).every((word) => parseTermCell(word) > 0)) ||
    withBareCommandsMarked([row]).some((marked) => hasEntriesWithCommands(marked, rows));
  if (startsWithEntries) return false;
  const mayBeTerms = words.every((word) => isBlank(word) || parseTermCell(word) >= 0);
  if (!mayBeTerms) return true;
  const wouldBeSeveralLeaders = isLeader && words.length > 1;
  const namedBelow = rows
    .slice(rows.indexOf(row))
    .filter(({ name }) => name !== '' && !isTermLabel(name));
  // Above S2 and S3, or above (a) and (b), `leader: 2` is the first log.
  const namesNoServer =
    namedBelow.length > 1 && !(hasServer(rows, '1') && hasServer(rows, words[0] ?? ''));
  return !wouldBeSeveralLeaders && !namesNoServer && !rows.some(({ label }) => isFollower(label));
}

/** True for `1(add)`. A spaced `1 (add)` could be a server and a remark, so it counts only if other rows have commands. */
const hasEntriesWithCommands = (row: Row, rows: readonly Row[]): boolean =>
  commandsIn(row).length > 0 &&
  /(?<![\p{L}\d])\d/u.test(row.body) &&
  (!/^ *\d+ \([^()]*\) *$/.test(row.body) ||
    rows.some((other) => other !== row && commandsIn(other).length > 0));

export const isIndexLabel = (label: string): boolean =>
  matchesWholeText(`(?:${INDEX_KEYWORD_PATTERN}|i)`, label);
const isHeading = ({ label }: Row) =>
  isIndexLabel(label) || matchesWholeText(`(?:${SERVER_KEYWORD_PATTERN}|id|name|#)`, label);

/** A log starts with a label or with its first entry. */
function isLog({ label, name, text }: Row): boolean {
  if (label !== '') return !NON_LOG_STATE_REGEX.test(name);
  return isBlank(text) || !STARTS_WITH_WORD_REGEX.test(text);
}

const EMPTY_CELLS = /(?<![\s,;])\s*[,;][\s,;]*$/;
const withoutEmptyCells = (row: Row): Row =>
  rowOf({ ...row, text: row.text.replace(EMPTY_CELLS, '') });

/**
 * True if a row could be a title: words followed by empty cells. Roles do not count, and neither do names in a series
 * such as `host-0`, `host-1`.
 */
function mayBeTitle(row: Row, sharedStyles: ReadonlySet<string>): boolean {
  const { text, label, name } = row;
  if (!EMPTY_CELLS.test(text) || isRoleName(name) || isFollower(label)) return false;
  const isInSeries = name !== '' && !isFreeFormName(name) && sharedStyles.has(styleOf(row));
  return !isInSeries && isTitle(withoutEmptyCells(row), []);
}

/** Separates a spreadsheet's padded titles, such as `Report,,,`, from the rows below, unless they may be empty logs. */
export function splitOffSheetTitles(rows: readonly Row[]): RowsWithNotes {
  const sharedStyles = repeatedIn(rows.map(styleOf));
  const start = rows.findIndex((row) => !isEmpty(row) && !mayBeTitle(row, sharedStyles));
  const first = rows[start];
  if (first === undefined) return { rows, notes: [] };
  const top = rows.slice(0, start);
  const table = rows.slice(start, rows.findLastIndex((row) => !isEmpty(row)) + 1);
  const startsTable =
    isHeading(first) ||
    first.label === '' ||
    /^(?:\D*[01]|a)$/.test(normalizeServerLabel(first.name));
  // If servers have names like Alice and Bob, a title looks like a name, so require an empty row below the title.
  const gap = table.length > 1 && !table.some(isEmpty) ? top.findLastIndex(isEmpty) : -1;
  const titles = top.filter(
    (row, i) =>
      !isEmpty(row) && (startsTable || (i < gap && isFreeFormName(first.name)) || row.label === ''),
  );
  const notes = titles.map((title) => noteSkipped(withoutEmptyCells(title).text));
  return { rows: rows.filter((row) => !titles.includes(row)), notes };
}

const COMMAND_LABEL =
  /^[\s,;|]*(?:[a-z]\d(?: |(?=命令)))?(?:(?:command|cmd|op|operation|value)s?\b|命令) *[:=]?/i;
const EMPTY_FIRST_CELL = /^(?:[,;]|\| *\|)/;
const VERB = '(?:set|put|write) ';
const STARTS_WITH_VERB = new RegExp(String.raw`^\W*${VERB}`, 'i');
const ONE_COMMAND = new RegExp(String.raw`(?:${VERB})?${ASSIGNMENT_COMMAND_REGEX}|\S+`, 'giu');

function termsIn(row: Row): readonly number[] {
  const numbers = filledCellsOf(row).map(parseTermCell);
  return Number.isNaN(numbers[0]) ? [] : numbers.filter((term) => term > 0);
}

const isCommand = (cell: string): boolean =>
  /^\p{L}[^:]*$/u.test(cell.replace(':=', '=')) &&
  !isBlank(cell) &&
  Number.isNaN(parseTermCell(cell)) &&
  !containsKeyword(RAFT_KEYWORD_REGEX, cell);

/**
 * True if `row` may be another log instead of the commands of `log`. For example, `Bob,` under `Ann,1` is an empty log,
 * but `add,` under `S1,1` is not.
 */
function mayBeNextLog(log: Row, row: Row): boolean {
  const { text, name, indent } = row;
  if (name === '') return false;
  if (isServerName(name) || (wordsOf(row).length === 1 && termsIn(row).length === 1)) return true;
  if (indent > log.indent || EMPTY_FIRST_CELL.test(text)) return false;
  return !isFreeFormName(name) || (log.label !== '' && !isServerName(log.name));
}

/** Returns a command for each term of `log`, or null if `row` may be something else. */
function commandsUnder(log: Row, row: Row): readonly string[] | null {
  const count = termsIn(log).length;
  const isMarked = COMMAND_LABEL.test(row.text) || STARTS_WITH_VERB.test(row.text);
  if (count === 0 || isStatementAboutCluster(row) || (!isMarked && mayBeNextLog(log, row)))
    return null;
  const cells = row.text
    .replace(COMMAND_LABEL, '')
    .split(/[\t,;|[\]]/)
    .flatMap((cell) => cell.trim() || []);
  const hasOneInEachCell = cells.length > 1 || (count === 1 && isMarked);
  const commands = hasOneInEachCell ? cells : (cells[0]?.match(ONE_COMMAND) ?? []);
  return commands.length === count && commands.every(isCommand) ? commands : null;
}

/**
 * Returns the rows that list commands under a row of terms, each with its log. If some non-empty log has no such row, only rows with a
 * label such as `cmd:` count.
 */
function findCommandRows(rows: readonly Row[]) {
  const found = rows.flatMap((log, i) => {
    const row = rows[i + 1];
    const commands = row && row.line > log.line ? commandsUnder(log, row) : null;
    return row && commands ? { log, row, commands } : [];
  });
  const paired = new Set(found.flatMap(({ log, row }) => [log, row]));
  const lacksCommands = (row: Row, i: number): boolean =>
    !paired.has(row) && !(i === 0 && areConsecutiveNumbers(wordsOf(row)));
  const withTerms = rows.filter((row) => termsIn(row).length > 0);
  return withTerms.some(lacksCommands)
    ? found.filter(({ row }) => COMMAND_LABEL.test(row.text))
    : found;
}
