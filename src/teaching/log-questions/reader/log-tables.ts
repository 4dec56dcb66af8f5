/* Splits the rows under a table's heading into cells. It refuses a row if it is uncertain which numbers are entries. */
import { contentOf, findCells, isList } from './log-cells.js';
import type { ServerTable } from './log-columns.js';
import { GROUP, LINE_BREAK, linesOf, sealed, unsealed } from './log-lines.js';
import { LogParseError, type Line } from './log-rows.js';
import {
  cellsOf,
  findHeading,
  isIndex,
  WIDE_SPACE,
  type Heading,
  type SplitRow,
} from './log-table-heading.js';

/** True if a cell is not set off from the previous one, or has a gap that is not between entries. */
const isMisplaced = (cell: string, i: number, row: readonly string[]): boolean =>
  (/\S {2,}\S/.test(cell) && !(/^[\d ]+$/.test(cell) && row[i + 1]?.trim())) ||
  (i > 0 && cell !== '' && (/^ +\S/.test(cell) || !row[i - 1]!.endsWith(WIDE_SPACE)));

/** Cuts the rows where the titles start. Returns null unless padding makes every cell start exactly under its title. */
function alignedRowsOf({ text, titles, rows }: Heading): readonly SplitRow[] | null {
  const starts = [0, ...[...text.matchAll(/(?<= {2})\S/g)].map(({ index }) => index)]
    .slice(-titles.length)
    .with(0, 0);
  const table = rows.map((row) => starts.map((start, i) => row.text.slice(start, starts[i + 1])));
  const gaps = [text, ...rows.map((row) => row.text)].flatMap(
    (line) => line.trim().match(/ {2,}/g) ?? [],
  );
  if (
    new Set(gaps).size < 2 ||
    table.some((row) => row.some(isMisplaced)) ||
    table.every((row) => !row[1])
  )
    return null;
  return rows.map((row, i) => ({ ...row, cells: table[i]!.map(unsealed), isLoose: false }));
}

/** Gives each row a cell for each title, with all its entries in one cell. */
function withOneLogColumn(heading: Heading): Omit<ServerTable, 'otherLines'> {
  const { separator, logColumns, titles: written } = heading;
  const start = logColumns[0]!;
  if (logColumns.length > 1 && !logColumns.every((i) => isIndex(written[i])))
    throw new LogParseError('given-twice', heading, written[start]);
  const rows = (separator === WIDE_SPACE && alignedRowsOf(heading)) || heading.rows;
  // Before the columns 2 and 3, an unknown column of numbers may be the first entry.
  const mayBeEntry =
    /^[2-9]/.test(written[start]!) &&
    start > 1 &&
    contentOf(written[start - 1]!, []) === 'anything';
  const early = mayBeEntry && rows.find(({ cells }) => /^\d/.test(cells[start - 1] ?? ''));
  if (early) throw new LogParseError('unclear-entries', early);
  // Columns without a title continue the log, unless they hold only words.
  const continuesLog = (i: number): boolean =>
    !written[i] &&
    rows.some(({ cells }) => cells.slice(i).some((cell, j) => !written[i + j] && /\d/.test(cell)));
  let end = logColumns.at(-1)! + 1;
  while (continuesLog(end)) end++;
  const titles = written.toSpliced(start + 1, end - start - 1);
  const keepsEmptyCells = separator !== WIDE_SPACE;
  const endsWithLog = keepsEmptyCells && written.slice(start + logColumns.length).join('') === '';
  // If a log has spilled into further cells, a row with the right number of cells may have done so too.
  const spills =
    !endsWithLog && rows.some(({ cells }) => cells.slice(written.length).join('') !== '');
  const mayBeShort = endsWithLog || (keepsEmptyCells && end === start + 1);
  const keepsColumns = ({ cells, isLoose }: SplitRow): boolean =>
    !isLoose &&
    !spills &&
    (cells.length >= written.length ||
      (mayBeShort && cells.length >= start && !cells.slice(0, start).some(isList)));
  const hasLists = rows.some(({ cells }) => cells.some(isList));
  const kept = rows.map((row) =>
    keepsColumns(row)
      ? row.cells.toSpliced(start, end - start, row.cells.slice(start, end).join('\t'))
      : null,
  );
  const keptCellsOf = (column: number): string[] => kept.map((cells) => cells?.[column] ?? '');
  const contents = titles.map((title, i) => contentOf(title, keptCellsOf(i)));
  const withCells = rows.map((row, i) => {
    const cells = kept[i] ?? findCells(row.cells, contents, start, hasLists);
    if (!cells) throw new LogParseError('unclear-entries', row);
    return { ...row, cells };
  });
  return { titles, logColumn: start, rows: withCells };
}

/** Seals what is one cell despite its separators: quoted text, and a list whose commas differ from that beside a name. */
function withCellsSealed(line: string): string {
  const [separator] = /(?<=\p{L}\d?)[,，、]|[,，、](?=\p{L})/u.exec(line) ?? [];
  return line
    .replaceAll('│', '|')
    .replaceAll(/(?<!\d ?)&/g, (and) => (/[|\t]|[,;]\p{L}/u.test(line) ? sealed(and) : and))
    .replace(/(?<=;.*;)$/, sealed(' '))
    .replaceAll(/["“](?!sep=)[^"”]*["”]/g, (quoted) => sealed(quoted.normalize('NFKC')))
    .replaceAll(/(?<=\d)[,，、](?= ?\d)/g, (one) =>
      one === (separator ?? one) ? one : sealed(','),
    );
}

/** Matches a quoted cell with line breaks, and the rest of its row. */
const CELL_WITH_BREAKS = /(?<=^|[,;\t])"[^"\n]*\n[^"]*"(?=[,;\t]|$).*/gm;
/** Moves a row's line breaks to its end, so that later lines keep their numbers. */
const onOneLine = (row: string): string =>
  row.replaceAll(/\r?\n/g, ' ') + row.replaceAll(/[^\n]/g, '');

export function findTable(text: string): ServerTable | null {
  const lines = linesOf(
    text.replaceAll(CELL_WITH_BREAKS, onOneLine).split(LINE_BREAK).map(withCellsSealed).join('\n'),
  )
    .filter((line) => /[^\s\u2500-\u257F]/.test(line.text))
    .map((line) => ({ ...line, text: line.text.replaceAll(GROUP, sealed) }));
  const heading = findHeading(lines);
  if (heading === null) return null;
  const { separator, titles, logColumns, rows } = heading;
  const otherLines = lines.flatMap(({ line, text: written }): Line | [] => {
    if (line === heading.line)
      return isIndex(titles[logColumns[0]!])
        ? { line, text: `index: ${logColumns.map((i) => titles[i]).join()}` }
        : [];
    const filled = cellsOf(written, separator).filter(Boolean);
    if (filled.length === 0 || rows.some((row) => row.line === line)) return [];
    const isTitle = line < heading.line && !/\d/.test(written);
    return { line, text: filled.join(isTitle ? ' ' : separator) };
  });
  return { ...withOneLogColumn(heading), otherLines };
}
