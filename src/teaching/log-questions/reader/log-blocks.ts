/* Reads notes that give each server a block: its name on one line, and rows of indexes and terms below it. */
import { isBlank } from './log-entries.js';
import { LOG_KEYWORD_PATTERN, matchesWholeText, TERM_KEYWORD_PATTERN } from './log-labels.js';
import { isIndexLabel } from './log-row-kinds.js';
import {
  areConsecutiveNumbers,
  hasNoEntries,
  LogParseError,
  rowOf,
  wordsOf,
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
  if (matchesWholeText(TERM_KEYWORD_PATTERN, label)) return 'terms';
  return matchesWholeText(LOG_KEYWORD_PATTERN, label) ? 'log' : null;
}

function findBlocks(rows: readonly Row[]): readonly Block[] {
  const blocks: Block[] = [];
  for (const row of rows) {
    const [part, block] = [partOf(row), blocks.at(-1)];
    if (part === null && row.label !== '' && hasNoEntries(row)) blocks.push({ name: row });
    // A second row of the same kind is left alone. It may be a setting for all servers.
    else if (part !== null && block !== undefined) block[part] ??= row;
  }
  return blocks;
}

/** Beside a row that is called the log, the row of terms is the server's current term. */
const entriesOf = ({ log, terms }: Block): Row | undefined =>
  log ?? (/current|当前/i.test(terms?.label ?? '') ? undefined : terms);

const cellsOf = (row: Row | undefined): readonly string[] =>
  row === undefined ? [] : wordsOf(row).filter((cell) => !isBlank(cell));

function checkIndexes(block: Block, first: string): void {
  const indexes = cellsOf(block.indexes);
  if (block.indexes === undefined || indexes.length === 0) return;
  const fit =
    areConsecutiveNumbers(indexes) &&
    indexes[0] === first &&
    indexes.length >= cellsOf(entriesOf(block)).length;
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
    (block) => (block.indexes ?? block.log) !== undefined || cellsOf(entriesOf(block)).length > 1,
  );
  if (!hasClearLog) return null;
  const [heading] = blocks
    .flatMap(({ indexes }) => (cellsOf(indexes).length > 0 ? (indexes ?? []) : []))
    .toSorted((a, b) => cellsOf(b).length - cellsOf(a).length);
  const rewritten = new Map<number, readonly Line[]>();
  for (const block of blocks) {
    checkIndexes(block, cellsOf(heading)[0] ?? '');
    const { name, indexes, terms, log } = block;
    const entries = entriesOf(block);
    const ownTerm = terms === undefined || terms === entries ? '' : ` (term ${terms.body.trim()})`;
    const text = `${name.label}${ownTerm}: ${entries?.body.trim() || '-'}`;
    for (const row of [name, indexes, terms, log]) if (row) rewritten.set(row.line, []);
    const { line } = entries ?? name;
    rewritten.set(line, [{ line, text }]);
  }
  const indexRow = heading && { line: 0, text: `index: ${cellsOf(heading).join(' ')}` };
  return [
    ...(indexRow ? [indexRow] : []),
    ...lines.flatMap((line) => rewritten.get(line.line) ?? line),
  ];
}
