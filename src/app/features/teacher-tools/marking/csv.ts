import Papa from 'papaparse';

/** A cell with text, a number or a time. Null is an empty cell. */
export type CsvCell = string | number | Date | null;

/**
 * Matches text that a spreadsheet would evaluate or convert: a formula, even after spaces or with a full-width sign, and
 * digits without a word, such as `007`, `3/4` or `1e5`.
 */
const NEEDS_APOSTROPHE = /^\s*[=+\-@＝＋－＠]|^(?=.*\p{Nd})(?:\P{L}|(?<=\d)[eE](?=[+-]?\d))*$/su;

/**
 * Formats rows as a CSV file for Excel, LibreOffice and Google Sheets. All text is quoted, because a spreadsheet may
 * also split cells at semicolons. It guesses a cell's type even then, unless the cell starts with an apostrophe.
 */
export function formatCsv(rows: readonly (readonly CsvCell[])[]): string {
  const values = rows.map((row) => row.map(toValue));
  // Start with a byte order mark, so that spreadsheets read the file as UTF-8.
  return `\uFEFF${Papa.unparse(values, { quotes: (value) => typeof value === 'string' })}\r\n`;
}

function toValue(cell: CsvCell): string | number | null {
  if (cell instanceof Date) return formatLocalTime(cell);
  return typeof cell === 'string' && NEEDS_APOSTROPHE.test(cell) ? `'${cell}` : cell;
}

/** Formats a local time as `YYYY-MM-DD HH:MM`, the only order that spreadsheets in all countries read alike. */
function formatLocalTime(time: Date): string {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16).replace('T', ' ');
}
