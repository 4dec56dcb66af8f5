/* The names of the logs. Either no log has one, or all have different names in one style. */
import { areAlike, isFollower, isFreeName } from './log-labels.js';
import type { LogNote } from './log-question.js';
import { hasNoEntries, UnreadableLogs, type Row } from './log-rows.js';
import { serverName } from './term-logs.js';

const isLoneLabel = (row: Row) => row.label !== '' && hasNoEntries(row);

/** A label may stand above its entries, if all labels do. */
export function withLabelsJoined(rows: readonly Row[]): readonly Row[] {
  const isBelowLabel = (i: number) => {
    const [above, row] = [rows[i - 1], rows[i]];
    return above !== undefined && isLoneLabel(above) && row?.label === '' && above.line < row.line;
  };
  if (!rows.every((row, i) => isLoneLabel(row) || isBelowLabel(i))) return rows;
  return rows.flatMap((row, i) =>
    isBelowLabel(i) ? [] : { ...row, body: isBelowLabel(i + 1) ? (rows[i + 1]?.body ?? '') : '' },
  );
}

/** `1.`, `(1)` and `s1` all mean S1. */
const NUMBER_AS_NAME = /^(?:s|\W)?(\d+)\W?$/i;
const FIRST_WORD = /\p{L}+/u;
/** A role can stand in for a name, as in Figure 7. */
const nameOf = ({ name, label }: Row) =>
  name.replace(NUMBER_AS_NAME, 'S$1') || (FIRST_WORD.exec(label)?.[0] ?? '');

/** Without entries, `S2:` is an empty log, but `Answer:`, `leader:` and `x` may be anything. */
function isStrayWord(row: Row): boolean {
  const isRole = row.name === '' && !isFollower(row.label);
  return hasNoEntries(row) && (isRole || isFreeName(row.name) || row.text.length === 1);
}

export function readNames(logs: readonly Row[]): { names: string[]; notes: LogNote[] } {
  const stray = logs.find(isStrayWord);
  if (stray) throw new UnreadableLogs('unclear-empty-log', stray);
  const named = logs.filter(({ name }) => name !== '');
  const typical = named[Math.floor(named.length / 2)];
  if (!typical || logs.length === 1)
    return { names: logs.map((_, server) => serverName(server)), notes: [] };

  const names = logs.map(nameOf);
  for (const [server, row] of logs.entries()) {
    const isOddOneOut = row.name !== '' && !areAlike(row.name, typical.name);
    if (row.label === '') throw new UnreadableLogs('no-name', row);
    if (isOddOneOut) throw new UnreadableLogs('not-a-log', row);
    if (names.indexOf(nameOf(row)) < server)
      throw new UnreadableLogs('given-twice', row, row.label);
  }
  // No rule can tell `Note: 2` from `Ann: 2`.
  return { names, notes: isFreeName(typical.name) ? [{ kind: 'read-as-servers', names }] : [] };
}
