/* Reads notes that give each server a block: its name on one line, and rows of indexes and terms below it. */
import { filledCellsOf } from './log-entries.js';
import { isLogLabel, isServerName, isTermLabel, styleOf } from './log-labels.js';
import { notesForLabel } from './log-roles.js';
import { isIndexLabel } from './log-row-kinds.js';
import {
  areConsecutiveNumbers,
  isLoneLabel,
  repeatedIn,
  LogParseError,
  rowOf,
  type Line,
  type Row,
} from './log-rows.js';

interface Block {
  readonly name: Row;
  indexes?: Row;
  terms?: Row;
  log?: Row;
}

const HEADING_MARKS = /^\s*#+ */;
const BARS = /^\s*\||\|\s*$/g;

const rowInBlock = (line: Line): Row =>
  rowOf(line, line.text.replace(HEADING_MARKS, '').replaceAll(BARS, '').replaceAll('|', '\t'));

function partOf({ label }: Row): Exclude<keyof Block, 'name'> | null {
  if (isIndexLabel(label)) return 'indexes';
  if (isTermLabel(label)) return 'terms';
  return isLogLabel(label) ? 'log' : null;
}

/** Reads a line as a label without entries, which needs no colon if a block's row follows it. */
function loneLabelOf(row: Row, next: Row | undefined): Row | null {
  const mayLackColon =
    next !== undefined &&
    partOf(next) !== null &&
    /^(?:follower|[跟追]随者) \w(?: ?\(.*\))?$/i.test(row.text);
  const name = mayLackColon ? rowOf(row, `${row.text}:`) : row;
  return isLoneLabel(name) && partOf(name) === null ? name : null;
}

/** Moves a role or a remark that stands between a server's name and its log into the name's line. */
export function withRoleLinesJoined(lines: readonly Line[]): readonly Line[] {
  const rows = lines.map(rowInBlock);
  const names = rows.map(
    (row, i) => loneLabelOf(row, rows[i + 1]) ?? loneLabelOf(row, rows[i + 2]),
  );
  const sharedStyles = repeatedIn(names.map((name) => name && styleOf(name)));
  const joined = rows.map(({ line, text }, i) => {
    const [above, below] = [names[i - 1], rows[i + 1]];
    if (!above || !below || (below.label !== '' && partOf(below) === null)) return null;
    const isBareRole =
      names[i]?.name === '' && names[i]?.label === text && isServerName(above.name);
    const words = /^\((\p{L}{2}[^()]*)\):?$/u.exec(text)?.[1] ?? (isBareRole ? text : null);
    if (!words || !sharedStyles.has(styleOf(above))) return null;
    return { line, text: `${above.label} (${words}):` };
  });
  return lines.flatMap((line, i) =>
    joined[i + 1] && !joined[i] ? [] : (!joined[i - 1] && joined[i]) || line,
  );
}

function findBlocks(rows: readonly Row[]): readonly Block[] {
  const blocks: Block[] = [];
  for (const [i, row] of rows.entries()) {
    const [part, block, name] = [partOf(row), blocks.at(-1), loneLabelOf(row, rows[i + 1])];
    if (name !== null) blocks.push({ name });
    // A second row of the same kind is left alone. It may be a setting for all servers.
    else if (part !== null && block !== undefined) block[part] ??= row;
  }
  // A label without rows may be a title or a role.
  return blocks.filter(
    ({ name: { name }, indexes, terms, log }, i) =>
      (indexes ?? terms ?? log) !== undefined || isServerName(name) || (i > 0 && name !== ''),
  );
}

/** Beside a row that is called the log, the row of terms is the server's current term. */
const entriesOf = ({ log, terms }: Block): Row | undefined =>
  log ?? (/current|当前/i.test(terms?.label ?? '') ? undefined : terms);

function checkIndexes(block: Block, first: string): void {
  const indexes = filledCellsOf(block.indexes);
  if (block.indexes === undefined || indexes.length === 0) return;
  const fit =
    areConsecutiveNumbers(indexes) &&
    indexes[0] === first &&
    indexes.length >= filledCellsOf(entriesOf(block)).length;
  if (!fit) throw new LogParseError('other-columns', block.indexes);
}

/**
 * Rewrites each block as one line, such as `S1: 1 2 2`, below one row of indexes. Returns null if the text has no
 * blocks, and throws if a block's indexes do not number its entries in the same way as the others.
 */
export function withBlocksAsRows(lines: readonly Line[]): readonly Line[] | null {
  const blocks = findBlocks(lines.map(rowInBlock));
  // Without any other sign, `term: 2` could be a log or a current term.
  const hasClearLog = blocks.some(
    (block) =>
      (block.indexes ?? block.log) !== undefined || filledCellsOf(entriesOf(block)).length > 1,
  );
  if (!hasClearLog) return null;
  const heading = blocks
    .map(({ indexes }) => filledCellsOf(indexes))
    .reduce((longest, cells) => (cells.length > longest.length ? cells : longest));
  const rewritten = new Map<number, readonly Line[]>();
  for (const block of blocks) {
    checkIndexes(block, heading[0] ?? '');
    const { name, indexes, terms, log } = block;
    // Refuse an unclear label now, while it still has its own line.
    notesForLabel(name);
    const entries = entriesOf(block);
    const ownTerm = terms === undefined || terms === entries ? '' : ` (term ${terms.body.trim()})`;
    const text = `${name.label}${ownTerm}: ${entries?.body.trim() || '-'}`;
    for (const row of [name, indexes, terms, log]) if (row) rewritten.set(row.line, []);
    const { line } = entries ?? name;
    rewritten.set(line, [{ line, text }]);
  }
  const rows = lines.flatMap((line) => rewritten.get(line.line) ?? line);
  return heading.length > 0 ? [{ line: 0, text: `index: ${heading.join(' ')}` }, ...rows] : rows;
}
