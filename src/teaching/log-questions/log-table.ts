/* Cuts a typed or pasted text into rows of cells. `parse-logs.ts` decides what they mean. */

export interface TableRow {
  readonly text: string;
  /** The text before the first term, such as `S1`, `(a)` or `leader`. */
  readonly label: string;
  /** An empty cell of a table is an empty string. */
  readonly cells: readonly string[];
}

const SERVER_LABEL = String.raw`(?:server|node|服务器|节点) ?\d(?!\d)|\p{Script=Latin}\d?(?![\p{L}\d])`;
const ROLE_LABEL = String.raw`leader(?: (?:for|of|in) term \d+)?|follower|crashed|down|领导者|跟随者|宕机`;
const INDEX_LABEL = String.raw`(?:log )?ind(?:ex(?:es)?|ices)|(?:日志)?索引`;
const REMARK = String.raw`\([^()\p{L}]*\p{L}[^()]*\)`;
const LABEL_PART = `(?:${ROLE_LABEL}|${INDEX_LABEL}|log(?= *[:=(])|terms?)(?!\\p{L})|${SERVER_LABEL}|${REMARK}`;

/** Labels that are recognized without a colon, and row numbers such as `1.` */
const KNOWN_LABEL = new RegExp(String.raw`^(?:\d[.)](?= )|(?:(?:${LABEL_PART})[ .)*]*)+)`, 'iu');
/** Any other label needs a colon, or a cell of its own. */
const OTHER_LABEL = /^(?:[^:\t]+(?=:)|\p{L}[^\t,]*(?=[\t,]))/u;

export const isKnownLabel = (label: string): boolean => KNOWN_LABEL.exec(label)?.[0] === label;

export const isIndexLabel = (label: string): boolean => new RegExp(INDEX_LABEL, 'i').test(label);

/** Handles full-width characters, a byte order mark, Windows line ends, quoted cells, Markdown and a JSON array of logs. */
export const normalizeText = (text: string): string =>
  text
    .normalize('NFKC')
    .replaceAll(/[\uFEFF\u200B"'“”]|```.*|\*\*/g, '')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll('、', ',')
    .replaceAll(/\[\s*\]/g, '[-]')
    .replaceAll(/\][ ,]*\[/g, '|')
    .replaceAll(/[[\]]/g, ' ');

function readRow(line: string): TableRow {
  const text = line.trim();
  const start = line.replace(/^[\s,]*(?=[\p{L}(])|^ +/u, '');
  const known = KNOWN_LABEL.exec(start)?.[0] ?? '';
  const other = OTHER_LABEL.exec(start)?.[0] ?? '';
  const isKnownEnough = known !== '' && (other === '' || !start.startsWith(':', other.length));
  const label = isKnownEnough ? known : other;
  const cells = start
    .slice(label.length)
    .replace(label === '' ? '' : /^ *[:=]? *[\t,]?/, '')
    .replaceAll(/[()]/g, ' ')
    .split(/,\t|[\t,]/)
    .flatMap((cell) => cell.trim().split(/\s+/));
  return { text, label: label.trim(), cells };
}

/** If several lines have them, `|` and `;` separate cells, unless several terms stand between them. */
function separatesCells(line: string, linesWithBars: number): boolean {
  const [first = '', ...others] = line.replace(/^\s*\|/, '').split(/[|;]/);
  const hasOnlyLabel = /[\p{L}]/u.test(first) && readRow(first).cells.join('') === '';
  const hasSingleTerms = [first, ...others].every((part) => !/\d[ ,]+\d/.test(part));
  return linesWithBars > 1 && (hasOnlyLabel || hasSingleTerms);
}

export function splitIntoRows(text: string): readonly TableRow[] {
  // A rule of a Markdown table has at least three dashes, and an empty log has one.
  const lines = text
    .split('\n')
    .filter((line) => !/^[\s|:+=-]*$/.test(line) || !/---|===/.test(line));
  const linesWithBars = lines.filter((line) => /[|;]/.test(line)).length;
  return lines.flatMap((line) => {
    if (separatesCells(line, linesWithBars))
      return [readRow(line.replace(/^\s*\|/, '').replaceAll(/[|;]/g, '\t'))];
    const parts = line.replace(/;\s*$/, '').split(/[|;]|(?<=[\d-]),? +(?=S\d *:)/i);
    return parts.map((part) => readRow(parts.length > 1 && part.trim() === '' ? '-' : part));
  });
}
