/*
 * Reads entries that have a name and a marked term, such as `a(term=1)`. Each is rewritten as `1(a)`, which the ordinary
 * reader takes as a term with a command. An unmarked number, as in `a(1)`, could be an index or a value, and is refused.
 */
import { ASSIGNMENT_COMMAND_REGEX, RAFT_KEYWORD_REGEX } from './log-entries.js';
import { CLOSE, OPEN, INDEX_KEYWORD_PATTERN, SERVER_KEYWORD_PATTERN } from './log-labels.js';
import { isComment, repeatedIn, type Line, type LogReading } from './log-rows.js';

const SERVER = `(?:${SERVER_KEYWORD_PATTERN}|leader|follower|candidate|领导者|跟随者|候选人)`;
/** Matches words that do not name an entry, as in `S1 (term 3)`, `i2(t1)` and `snapshot(term 2)`. */
const RESERVED = String.raw`${SERVER}|${RAFT_KEYWORD_REGEX}|${INDEX_KEYWORD_PATTERN}|[sti]\d|(?:logs?|empty|none|current|snap(?:shot)?)\b|日志|快照|任期|当前|宕机`;
const COMMAND = `(?:(?:set|put|write) )?${ASSIGNMENT_COMMAND_REGEX}`;
const NAME = String.raw`(?<![\p{L}\d_]|${SERVER} )(?!${RESERVED})(?<name>${COMMAND}|no-op|\p{L}[\p{L}\d_]*)`;
const TERM = String.raw`(?:term|任期|t) *(?:[=:] *)?(?<term>\d+)(?![\p{L}\d]|\.\d)`;

/** The forms of an entry. Before `:` or `=`, the same text is a server with its current term. */
const ENTRY_FORMS: readonly RegExp[] = [
  `${NAME} *${OPEN} *${TERM} *${CLOSE}`,
  `${NAME} *[:@/^_-] *${TERM}`,
  `${OPEN} *${NAME}[ ,]+${TERM} *${CLOSE}`,
  `${OPEN} *${TERM}[ ,:]+${NAME} *${CLOSE}`,
].map((source) => new RegExp(`${source}(?! *[:=])`, 'giu'));
const REWRITTEN_ENTRY = /(?<!\d)\d+\([^()]*\)/g;

const entriesIn = (lines: readonly Line[], form: RegExp): readonly RegExpExecArray[] =>
  lines.flatMap(({ text }) => (text.search(form) < 0 ? [] : [...text.matchAll(form)]));

/**
 * True if a name that starts a row may be a server or a title, as in `A(term 3) x(term 1)`. If a name starts two rows,
 * it belongs to an entry.
 */
function mayStartWithServers(entries: readonly RegExpExecArray[]): boolean {
  // On a single line, bars separate logs. On several lines, they separate the cells of a table.
  const isOneLine = new Set(entries.map(({ input }) => input)).size === 1;
  const rowStart = isOneLine ? /(?<=(?:^|[|;])[\s,-]*)\p{L}/uy : /(?<=^[\s,;|-]*)\p{L}/uy;
  const names = entries.flatMap(({ input, index, groups }) => {
    rowStart.lastIndex = index;
    return rowStart.test(input) ? [groups?.['name']] : [];
  });
  return repeatedIn(names).size < new Set(names).size;
}

/** Refuses a reading that has skipped rows of named entries as titles or commands. */
export function withoutSkippedEntries(parsed: LogReading, lines: readonly Line[]): LogReading {
  if ('problem' in parsed) return parsed;
  const quoted = new Set(parsed.notes.map((note) => note.kind === 'left-out' && note.text));
  const skipped = lines.filter(
    (line) => quoted.has(line.text.trim()) && !isComment(line) && !line.text.includes('?'),
  );
  const [entry] =
    ENTRY_FORMS.map((form) => entriesIn(skipped, form)).find((all) => all.length > 1) ?? [];
  const line = skipped.find(({ text }) => text === entry?.input);
  return line ? { problem: { kind: 'not-a-log', ...line } } : parsed;
}

/** Reads named entries, which must all have one form, by rewriting them for `read`. Returns null if in doubt. */
export function readNamedEntries(
  lines: readonly Line[],
  read: (lines: readonly Line[]) => LogReading,
): LogReading | null {
  const form = ENTRY_FORMS.reduce((best, other) =>
    entriesIn(lines, other).length > entriesIn(lines, best).length ? other : best,
  );
  const entries = entriesIn(lines, form);
  if (entries.length === 0 || mayStartWithServers(entries)) return null;

  const rewritten = (text: string): string => text.replaceAll(form, '$<term>($<name>)');

  const parsed = read(
    lines.map((line) => (isComment(line) ? line : { ...line, text: rewritten(line.text) })),
  );
  if ('problem' in parsed) return parsed;
  // A skipped line or remark with an entry in it may be a log, or may give a server's current term.
  const written = new Set(entries.map(([entry]) => rewritten(entry)));
  const skipsEntry = parsed.notes.some(
    (note) => 'text' in note && note.text.match(REWRITTEN_ENTRY)?.some((one) => written.has(one)),
  );
  const notes = parsed.notes.filter(({ kind }) => kind !== 'numbers-as-terms');
  return skipsEntry ? null : { ...parsed, notes };
}
