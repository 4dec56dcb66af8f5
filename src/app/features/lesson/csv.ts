/** A cell with text, a number or a time. Null is an empty cell. */
export type CsvCell = string | number | Date | null;

/**
 * Matches text that a spreadsheet would treat as a formula. Leading spaces and full-width characters do not prevent
 * that.
 */
const LOOKS_LIKE_FORMULA = /^\s*[=+\-@＝＋－＠]/;

/**
 * Matches text that a spreadsheet would convert: `3/4` and `5 May` to dates, `007` to 7, `1e5` to 100000 and `TRUE` to
 * a boolean.
 */
const LOOKS_LIKE_VALUE =
  /^(?=.*\d)(?:[^\p{L}]|[年月日时])*[\p{L}\p{M}]*(?:[^\p{L}]|[年月日时])*$|^\s*(?:true|false)\s*$/iu;

/**
 * Matches server names such as `S3`, which are common answers. They also match `LOOKS_LIKE_VALUE`, but need no
 * escaping, because spreadsheets do not convert them.
 */
const SERVER_NAME = /^S\d+$/;

/**
 * Formats rows as a CSV file that Excel, LibreOffice and Google Sheets read in the same way. These programs guess a
 * cell's type even if the cell is quoted. A leading apostrophe prevents the guess but can be visible, so it is added
 * only to text that would be misread.
 */
export function formatCsv(rows: readonly (readonly CsvCell[])[]): string {
  // Start with a byte order mark, so that spreadsheets read the file as UTF-8.
  return `\uFEFF${rows.map((row) => row.map(formatCell).join(',')).join('\r\n')}\r\n`;
}

function formatCell(cell: CsvCell): string {
  if (cell instanceof Date) return formatLocalTime(cell);
  if (typeof cell !== 'string') return cell === null ? '' : `${cell}`;
  const looksLikeValue = LOOKS_LIKE_VALUE.test(cell) && !SERVER_NAME.test(cell);
  const text = LOOKS_LIKE_FORMULA.test(cell) || looksLikeValue ? `'${cell}` : cell;
  return `"${text.replaceAll('"', '""')}"`;
}

/** Formats a local time as `YYYY-MM-DD HH:MM`, the only order that spreadsheets in all countries read alike. */
function formatLocalTime(time: Date): string {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16).replace('T', ' ');
}
