/** A cell with text, a number or a time. Null is an empty cell. */
export type CsvCell = string | number | Date | null;

/** Spreadsheets treat text with such a beginning as a formula, even after spaces and with full-width characters. */
const LOOKS_LIKE_FORMULA = /^\s*[=+\-@＝＋－＠]/;

/** Spreadsheets also convert `3/4` and `5 May` to dates, `007` to 7, `1e5` to 100000 and `TRUE` to a truth value. */
const LOOKS_LIKE_VALUE =
  /^(?=.*\d)(?:[^\p{L}]|[年月日时])*[\p{L}\p{M}]*(?:[^\p{L}]|[年月日时])*$|^\s*(?:true|false)\s*$/iu;

/** Server names such as `S3` match that pattern, but they are common answers and no spreadsheet value. */
const SERVER_NAME = /^S\d+$/;

/**
 * Formats rows as a CSV file that Excel, LibreOffice and Google Sheets read in the same way. They guess the type of
 * a cell even if it has quotes, but not if it starts with an apostrophe. Since the apostrophe can be visible, only
 * text that needs it gets one.
 */
export function formatCsv(rows: readonly (readonly CsvCell[])[]): string {
  // The byte order mark makes them read the file as UTF-8.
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
