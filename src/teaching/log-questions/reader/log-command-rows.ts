/* Detects rows of commands, which lecture slides often put under each row of terms. */
import {
  ASSIGNMENT_COMMAND_REGEX,
  filledCellsOf,
  isBlank,
  RAFT_KEYWORD_REGEX,
  parseTermCell,
} from './log-entries.js';
import { containsKeyword, isFreeFormName, isServerName } from './log-labels.js';
import { isStatementAboutCluster } from './log-remarks.js';
import { areConsecutiveNumbers, wordsOf, type Row } from './log-rows.js';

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
export function findCommandRows(
  rows: readonly Row[],
): readonly { row: Row; log: Row; commands: readonly string[] }[] {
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
