/* Finds rows of indexes among the logs, such as one under each log. */
import { countRowEntries, filledCellsOf } from './log-entries.js';
import {
  containsKeyword,
  FOLLOWER_KEYWORD_PATTERN,
  isLogLabel,
  isTermLabel,
} from './log-labels.js';
import { fitsPlace } from './log-names.js';
import { LOG_QUESTION_LIMITS } from '../log-question.js';
import { isIndexLabel } from './log-row-kinds.js';
import { areConsecutiveNumbers, isLoneLabel, LogParseError, type Row } from './log-rows.js';

interface HeadingsAndLogs {
  readonly headings: readonly Row[];
  readonly logs: readonly Row[];
}

const hasBareEntries = ({ body }: Row): boolean => /^[\d\s,]*$/.test(body);
const isBare = (row: Row): boolean => row.label === '' && hasBareEntries(row);
const isPartOfBlock = (row: Row): boolean =>
  isLoneLabel(row) || isTermLabel(row.label) || isLogLabel(row.label);
export const countsUp = (row: Row): boolean =>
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
export function withIndexRowsAsHeading({ headings, logs }: HeadingsAndLogs): HeadingsAndLogs {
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
