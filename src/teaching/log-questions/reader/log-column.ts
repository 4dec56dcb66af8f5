/* Reads a table whose heading names several columns, if one of them is called Log. */
import type { LogParseNote } from '../log-question.js';
import type { Line } from './log-rows.js';

const LOG_COLUMN = /^(?:logs?|log (?:terms|entries)|日志)$/i;
const SEPARATORS = ['|', '\t', ';', ','];

/** The lines that remain of a table, and the note on its other columns. */
interface LogColumn {
  readonly lines: readonly Line[];
  readonly note: LogParseNote;
}

function cellsOf(text: string, separator: string): readonly string[] {
  const inner = separator === '|' ? text.trim().replaceAll(/^\||\|$/g, '') : text;
  return inner.split(separator).map((cell) => cell.trim());
}

/**
 * Rewrites each row below a heading as its first cell and its log. Returns null unless the heading has exactly one such
 * column, and every row has a name and fits the heading.
 */
export function withLogColumnAlone(lines: readonly Line[], headingLine: number): LogColumn | null {
  const heading = lines.find(({ line }) => line === headingLine)?.text ?? '';
  const separator = SEPARATORS.find((one) => heading.includes(one));
  if (separator === undefined) return null;
  const names = cellsOf(heading, separator);
  const column = names.findIndex((name) => LOG_COLUMN.test(name));
  if (column < 1 || column !== names.findLastIndex((name) => LOG_COLUMN.test(name))) return null;
  const kept: Line[] = [];
  for (const { line, text } of lines) {
    if (line === headingLine) continue;
    const cells = cellsOf(text, separator);
    if (line < headingLine || cells.length === 1) kept.push({ line, text });
    else if (cells.length !== names.length || cells[0] === '') return null;
    else kept.push({ line, text: `${cells[0]}: ${cells[column] || '-'}` });
  }
  const columns = names.filter((name, i) => i > 0 && i !== column && name !== '');
  return columns.length === 0 ? null : { lines: kept, note: { kind: 'columns-skipped', columns } };
}
