/* Reads the entries of the rows that are logs. */
import { LOG_QUESTION_LIMITS, type LogNote, type TermLog } from './log-question.js';
import { SEVERAL_TERMS, UnreadableLogs, type Row } from './log-rows.js';

export const isBlank = (cell: string): boolean => /^(?:[-–—−_.·∅]*|empty|none|空)$/i.test(cell);
/** `2`, `t2`, or a spreadsheet's `2.0`. Anything else is NaN. */
export const termIn = (cell: string): number => Number(/^t?(\d+)(?:\.0+)?$/i.exec(cell)?.[1]);
const isTerm = (cell: string) => termIn(cell) >= 1 && termIn(cell) <= LOG_QUESTION_LIMITS.maxTerm;

/** `x←3`, `x=3` */
const ASSIGNMENT = String.raw`(?<!\p{L})\p{L}\w* *(?:←|<-|:?=) *-?\w+`;
/** The `add` in `1(add)`, `1:add` and `(1, add)` */
const WORDS_AFTER_TERM = String.raw`(?<=\d ?[(:] ?|\(\d+, ?)(?!t\d)\p{L}[^(),:\t]*?(?=[),\t]| +t?\d+ ?:|$)`;
/** `term=2` and `1 (leader)` say more than a command. */
const RAFT_WORD = String.raw`\w*(?:term|index|commit|vote|leader|follower|crashed|down)`;
const COMMAND = new RegExp(`(?!${RAFT_WORD})(?:${ASSIGNMENT}|${WORDS_AFTER_TERM})`, 'giu');
/** Stands in for a command. No row contains a line break. */
const MARK = '\n';
const MARK_BESIDE_TERM = /(?<=\d)[ ,:]*\(?\n\)?|\n[ :]*(?=t?\d)/g;

const BRACKET = /[()[\]{}<>⟨⟩【】]/g;
const GROUP = /[([{<⟨【][^()[\]{}<>⟨⟩【】]*[)\]}>⟩】]/g;
/** `3.1`, `3:1`, `3(1)`, or lists within a log */
const JOINED_NUMBERS = /(?:^|[\s,(])\d+(?:[:/@^-]\d|\.0*[1-9]| ?\(\d+\))|\], *\[/;
/** `[(1,2)]` */
const PAIR_IN_LIST = /[([{] *[([{<⟨] *\d+[, ]+\d+[, ]*[)\]}>⟩][, ]*[)\]}]/;

function hasPairs(terms: string): boolean {
  const groups = terms.match(GROUP) ?? [];
  const hasGroupedNumbers = groups.length > 1 && groups.some((group) => SEVERAL_TERMS.test(group));
  return hasGroupedNumbers || PAIR_IN_LIST.test(terms) || JOINED_NUMBERS.test(terms);
}

/** A table has one term in each column, or the whole log in one. */
function hasOtherColumns(terms: string): boolean {
  const columns = terms.split('\t').filter((column) => /\d/.test(column));
  return columns.length > 1 && columns.some((column) => SEVERAL_TERMS.test(column));
}

/** A row's cells without their commands: terms, blanks or invalid text. */
export function cellsOf(row: Row): readonly string[] {
  const terms = row.body.replaceAll(COMMAND, MARK).replaceAll(MARK_BESIDE_TERM, ' ');
  if (hasPairs(terms)) throw new UnreadableLogs('pairs', row);
  if (terms.includes(MARK)) throw new UnreadableLogs('unclear-commands', row);
  if (hasOtherColumns(terms)) throw new UnreadableLogs('other-columns', row);
  const cells = terms
    .replaceAll(BRACKET, ' ')
    .split(/,\t|[\t,]/)
    .flatMap((cell) => cell.trim().split(/\s+/));
  return cells.slice(0, cells.findLastIndex((cell) => !isBlank(cell)) + 1);
}

export const lengthOf = (row: Row): number => cellsOf(row).filter((cell) => !isBlank(cell)).length;

const LONE_NUMBER = /^[ –—-]*(\d[\d_]+) *$/;

/** The first `margin` cells of each row are layout. */
export function readLogs(
  rows: readonly Row[],
  margin: number,
): { logs: TermLog[]; notes: LogNote[] } {
  const table = rows.map((row) => cellsOf(row).slice(margin));
  const loneNumbers = rows.map(({ body }) => LONE_NUMBER.exec(body)?.[1]);
  const firstTerms = table.flatMap(([first = ''], i) => (loneNumbers[i] ? [] : termIn(first)));
  const readings = loneNumbers.map((text, i) =>
    text !== undefined && table[i]?.length === 1 ? readLoneNumber(text, firstTerms) : null,
  );
  const logs = rows.map((row, i) => termsOf(row, readings[i]?.cells ?? table[i] ?? []));
  checkCommands(rows, logs);
  const notes = readings.flatMap((reading) => reading?.note ?? []);
  const isFirstOfKind = (note: LogNote) => note === notes.find(({ kind }) => kind === note.kind);
  return { logs, notes: notes.filter(isFirstOfKind) };
}

/** A lone `112` is three entries, unless it has a 0 or another log begins with that term. */
function readLoneNumber(text: string, firstTerms: readonly number[]) {
  const isOneTerm = text.includes('0') || firstTerms.includes(Number(text));
  const note: LogNote = { kind: isOneTerm ? 'read-as-one-term' : 'read-as-digits', text };
  return { cells: isOneTerm ? [text] : text.split(''), note };
}

function termsOf(row: Row, cells: readonly string[]): TermLog {
  const invalid = cells.find((cell) => !isBlank(cell) && !isTerm(cell));
  if (invalid !== undefined) throw new UnreadableLogs('not-a-term', row, invalid);
  if (cells.some(isBlank)) throw new UnreadableLogs('hole', row);
  return cells.map(termIn);
}

const commandsOf = ({ body }: Row) =>
  (body.match(COMMAND) ?? []).map((command) => command.replaceAll(' ', '').replace(/<-|:?=/, '←'));

/** Every entry has a command, or none has. One index and term mean one command. */
function checkCommands(rows: readonly Row[], logs: readonly TermLog[]): void {
  if (rows.flatMap(commandsOf).length === 0) return;
  const commandsByEntry = new Map<string, string>();
  for (const [server, row] of rows.entries()) {
    const [commands, log = []] = [commandsOf(row), logs[server]];
    if (commands.length !== log.length) throw new UnreadableLogs('unclear-commands', row);
    for (const [i, command] of commands.entries()) {
      const entry = `${i} ${log[i]}`;
      if ((commandsByEntry.get(entry) ?? command) !== command)
        throw new UnreadableLogs('different-commands', row, command);
      commandsByEntry.set(entry, command);
    }
  }
}
