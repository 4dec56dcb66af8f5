/* Rewrites a row that names several servers, such as `S2, S3: 1 2`, as one row for each of them. */
import { SERVER_KEYWORD_PATTERN } from './log-labels.js';
import type { Line } from './log-rows.js';

const NAME = String.raw`(?:(?:${SERVER_KEYWORD_PATTERN}|follower|跟随者) ?(?:\d|[a-z]\b)|(?!t\d)[a-z]\d|[a-z](?![a-z\d]))(?!\d)`;
const AND = String.raw` *(?:, *and\b|and\b|[,/+和与及]) *`;
const TO = String.raw` *(?:[-–—~到至]|to\b|\.\.+) *`;
/** Before a colon, any space separates names. Elsewhere, only one that cannot be the border of a cell does. */
const NAMES = String.raw`${NAME}(?:(?:${AND}|${TO}|\s+)${NAME})+(?= *(?:\([^()]*\) *)?(?::|= *\[))|${NAME}(?:(?!,\S)(?:${AND}|${TO})${NAME})+(?= *(?:\([^()]*\) *)?[|;\t, ]\s*[\d[-])`;
/** The names are at the start of a line, or follow another log on it. */
const SHARED_ROW = new RegExp(
  String.raw`(?<=^[\s|]*|[|;] *|(?<![\p{L}\d])\d+\]?, *)(?<names>${NAMES})(?<log>[^|;]*?(?=[|;] *${NAME} *:|,? +${NAME}(?:${AND}${NAME})* *:|$)|.*)`,
  'iu',
);
const NAME_OR_RANGE = new RegExp(
  String.raw`(?<first>${NAME})(?:${TO}(?<last>${NAME}))?|${AND}`,
  'giu',
);

function namesIn(list: string): readonly string[] {
  return [...list.matchAll(NAME_OR_RANGE)].flatMap(({ groups: { first, last } = {} }) => {
    if (first === undefined) return [];
    const [from, to] = [first, last ?? first].map((name) => name.codePointAt(name.length - 1) ?? 0);
    if (last !== undefined && to! <= from!) return [first, last];
    return Array.from(
      { length: to! - from! + 1 },
      (_, i) => first.slice(0, -1) + String.fromCodePoint(from! + i),
    );
  });
}

/** Gives each server that a row names its own row. All of them keep the number of their line. */
export function withSharedRowsRepeated(lines: readonly Line[]): readonly Line[] {
  return lines.flatMap((line): readonly Line[] => {
    const match = SHARED_ROW.exec(line.text);
    if (match === null) return [line];
    const { names = '', log = '' } = match.groups ?? {};
    const before = line.text.slice(0, match.index);
    const after = line.text.slice(match.index + match[0].length);
    const servers = namesIn(names);
    // In `S1, x: 1`, the second name is probably no server.
    if (new Set(servers.map((name) => name.slice(0, -1).toLowerCase())).size > 1) return [line];
    const rows = servers.map((name) => name + log);
    if (/^[\s|]*$/.test(before + after))
      return rows.map((row) => ({ ...line, text: before + row + after }));
    return withSharedRowsRepeated([{ ...line, text: before + rows.join(' | ') + after }]);
  });
}
