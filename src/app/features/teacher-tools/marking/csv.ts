/** A cell with text, a number or a time. Null is an empty cell. */
export type CsvCell = string | number | Date | null;

/**
 * Matches text that a spreadsheet would treat as a formula. Leading spaces and full-width characters do not prevent
 * that.
 */
const LOOKS_LIKE_FORMULA = /^\s*[=+\-@＝＋－＠]/;

/** The names of months and weekdays, in full or shortened, in English and in the larger European languages. */
const DATE_WORDS = [
  'jan(?:uary?|vier|v)? feb(?:ruary?|rero|braio)? f[eé]v(?:r|rier|ereiro)? mar(?:ch|s|zo|ço)? m[aä]rz? mrz maart mrt',
  'apr(?:il|ile)? a[bv]r(?:il)? ma[iy]o? mei mag(?:gio)? jun(?:e|io?|ho)? juin giu(?:gno)? jul(?:y|io?|ho)? juil(?:let)?',
  'lug(?:lio)? aug(?:ust|ustus)? ago(?:sto)? août sep(?:t|tember|tembre|tiembre)? set(?:tembre|embro)?',
  'o[ck]t(?:ober|obre|ubre)? ott(?:obre)? out(?:ubro)? nov(?:ember|embr[eo]|iembre)? d[eé][cz](?:ember|embr[eo])?',
  'dic(?:i?embre)? ene(?:ro)? gen(?:naio)? janeiro',
  '(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?',
].flatMap((line) => line.split(' '));

/** Matches the letters that can be part of a date, a time, a number with an exponent, or an amount of money. */
const LETTERS_OF_VALUES = new RegExp(
  [
    String.raw`(?<!\p{L})(?:${DATE_WORDS.join('|')})(?!\p{L})`,
    String.raw`(?<=\d\s*)[ap]m?(?!\p{L})(?<=m|\s.)`,
    String.raw`(?<=\d\.?)[et](?=[+-]?\d)`,
    String.raw`(?<!\p{L})(?:kr|zł|kč|chf|r(?=\$))(?!\p{L})`,
    '[年月日时分秒]|[上下]午',
  ].join('|'),
  'giu',
);

/**
 * True if a spreadsheet would convert the text: `3/4` and `MARCH1` to dates, `007` to 7, `1e5` to 100000 and `TRUE` to a
 * boolean. Any other word keeps a cell as text, as in `Student 1` or `zm4821`.
 */
function looksLikeValue(text: string): boolean {
  if (/^\s*(?:true|false)\s*$/i.test(text)) return true;
  return /\p{Nd}/u.test(text) && !/\p{L}/u.test(text.replaceAll(LETTERS_OF_VALUES, ''));
}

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
  const text = LOOKS_LIKE_FORMULA.test(cell) || looksLikeValue(cell) ? `'${cell}` : cell;
  return `"${text.replaceAll('"', '""')}"`;
}

/** Formats a local time as `YYYY-MM-DD HH:MM`, the only order that spreadsheets in all countries read alike. */
function formatLocalTime(time: Date): string {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16).replace('T', ' ');
}
