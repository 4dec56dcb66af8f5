/* Looks at a refusal again: whether leaving out a sentence or a mark avoids it, and which cause gives advice that works. */
import type { LogInputProblem } from '../log-question.js';
import { isBlank } from './log-entries.js';
import { isFreeFormName, isServerName, patternOfName } from './log-labels.js';
import { LINE_BREAK, linesOf, withoutCommentMarks } from './log-lines.js';
import { rowOf, TERM_SEQUENCE_REGEX, type Line } from './log-rows.js';
import { lacksLogColumn } from './log-table-heading.js';

/** Any other problem concerns the whole text, or a heading that gives the numbers below it their meaning. */
const CAUSED_BY_PROSE =
  /not-a-log|not-a-term|no-name|given-twice|unknown-server|unknown-title|after-terms|unclear-label|unclear-commands|several-lists|two-leaders|bad-current/;
/** Matches a line that gives only indexes or votes, such as `nextIndex: 3 3 2`. */
const OTHER_STATE =
  /^[^\p{L}\d]*(?:next|match|commit|lastApplied|votedFor|total)(?!.*(?:log|[|;]))/iu;
/** Matches the start of a log, which may be damaged, as in `1 ? 2`, or empty. */
const START_OF_LOG = /^[^\p{L}\d]*(?:t?\d|$)|^\W*-\W*\s|^ *(?:empty|none|空) *$/iu;
/** Matches an entry in one of its notations, an empty log, or the label of a log. */
const SIGN_OF_LOG =
  /\d[:(]\p{L}|[@:(]t\d|[[<][^\]>]*(?<![a-su-z])\d|[\s:=[]-\]? *$|[,;|\t](?:t?\d|-)|(?:log|日志) *[:=]/iu;
const SEVERAL_CELLS = /\S *[|\t] *\S.*[|\t]|,[^\s\p{Script=Han}].*,/u;
/** Matches a line that starts as a comment does in Go, LaTeX or SQL. `-- 2` can be a log. */
const COMMENTED_OUT = /^\s*(?:\/[/*]|%|--\s*\p{L})/u;
const MARKS = String.raw`(?:(?![─-╿\uFFFD])[\p{So}*†‡]\p{Variation_Selector}?)+`;
/** Matches the marks around a name or after a log. A mark between two entries may stand for an entry. */
const OUTER_MARKS = new RegExp(
  String.raw`^\s*${MARKS}(?= *\p{L})|${MARKS}(?= *[:：])|(?<=\d *)${MARKS}\s*$`,
  'gu',
);

/**
 * True for a comment among other lines, or words without a log. A damaged row such as `S4: one two` is not prose,
 * unless S4 has another row.
 */
function isProse(lines: readonly string[], at: number, kind: LogInputProblem['kind']): boolean {
  const [line] = linesOf(lines[at] ?? '');
  if (COMMENTED_OUT.test(lines[at] ?? '') && withoutCommentMarks(lines.join('\n')) === null)
    return true;
  if (line === undefined || !/\p{L}{2}|\p{Script=Han}|\p{So}/u.test(line.text)) return false;
  if (OTHER_STATE.test(line.text)) return true;
  const { label, name, body } = rowOf(line);
  if (
    TERM_SEQUENCE_REGEX.test(body) ||
    SIGN_OF_LOG.test(line.text) ||
    SEVERAL_CELLS.test(line.text)
  )
    return false;
  if (label === '') return !/^\W*t?\d+(?! ?\p{L}|\d|\.\d{3})/iu.test(body);
  // The refusal of `leader: S9` says how to correct it.
  if (kind === 'unknown-server') return !line.text.includes(':') || isBlank(body.trim());
  // The reader has ruled out a log in `snapshot: 5`, whose name is unlike the others.
  if (!isServerName(name))
    return (kind === 'not-a-log' && isFreeFormName(name)) || !START_OF_LOG.test(body);
  const hasOtherRow = lines.some(
    (other, i) => i !== at && rowOf({ line: 0, text: other.normalize('NFKC') }).name === name,
  );
  if (hasOtherRow && !/\d/.test(body)) return true;
  return (
    !START_OF_LOG.test(body) &&
    (hasOtherRow || /^(?: \p{L}|\p{Script=Han})/u.test(line.text.trim().slice(label.length)))
  );
}

/** Returns the lines without the sentence or the marks that cause a problem, or null if there are none. */
export function withoutStrayText(
  { kind, line = 0, text = '' }: LogInputProblem,
  lines: readonly string[],
): { readonly lines: readonly string[]; readonly leftOut: readonly string[] } | null {
  const written = lines[line - 1] ?? '';
  // `# S1 is down` looks like a heading that starts with the title of row numbers.
  if (!CAUSED_BY_PROSE.test(kind) && !written.startsWith('# ')) return null;
  // In `S1 crashed`, followed by `S1: 1 2`, the second line gets the blame.
  const earlier =
    kind === 'given-twice' ? lines.findIndex((one) => one.trim().startsWith(text)) : -1;
  const at = [line - 1, earlier].find((one) => isProse(lines, one, kind));
  // The line stays as an empty one, so that later lines keep their numbers.
  if (at !== undefined) return { lines: lines.with(at, ''), leftOut: [lines[at]!.trim()] };
  const unmarked = written.replaceAll(OUTER_MARKS, '');
  // `findDroppedText` reports the marks in their row.
  return unmarked === written ? null : { lines: lines.with(line - 1, unmarked), leftOut: [] };
}

const QUOTES_ONE_PART =
  /pair-order|entries-as-objects|unknown-server|after-terms|unclear-leader|unclear-label|unknown-title/;
/** Matches a server's last index as a program prints it: `raftIndex: 8`, but not the `index=1` of an entry. */
const LAST_INDEX = /(?:raft|last|applied)[\w ]{0,5}index\W{1,3}\d/i;

/** Matches a row of `etcdctl endpoint status` without its table: an address, an ID and a version. */
const ENDPOINT_STATUS = /^\S+:\d+, [\da-f]{8,}, \d+\./m;

/** True for a line such as `Index,S1,S2,S3` above rows of numbers. */
function headsColumnsOfServers({ text }: Line, i: number, lines: readonly Line[]): boolean {
  const cells = text.split(/[,;|\t]|(?<=\d|^\w+) +(?!\d)/).flatMap((cell) => cell.trim() || []);
  const names = cells.slice(1);
  return (
    names.length > 1 &&
    names.every((name) => isServerName(name) && patternOfName(name) === patternOfName(names[0]!)) &&
    !/^\P{L}*\d/u.test(text) &&
    /^\W*t?\d/.test(lines[i + 1]?.text ?? '')
  );
}

/** Refuses a table with a column for each server, whose rows would otherwise pass for logs. */
export function findTransposedTable(text: string): LogInputProblem | null {
  const heading = linesOf(text).find(headsColumnsOfServers);
  return heading ? { kind: 'servers-as-columns', line: heading.line } : null;
}

/** Chooses the problem to report, and quotes only what the user typed. `canRead` tries out a correction. */
export function withFittingCause(
  problem: LogInputProblem,
  text: string,
  canRead: (corrected: string) => boolean,
): LogInputProblem {
  const { kind, line = 0, text: quoted = '' } = problem;
  const hasOnlyLastIndexes = LAST_INDEX.test(text) && !/\d[ ,]+\d|log\W*\[/i.test(text);
  if (hasOnlyLastIndexes || ENDPOINT_STATUS.test(text) || lacksLogColumn(linesOf(text)))
    return { kind: 'no-log-column' };
  const typed = text.split(LINE_BREAK)[line - 1]?.trim();
  if (!typed) return problem;
  if (kind === 'unknown-title' && !canRead(text.replace(quoted, 'Server')))
    return { kind: 'other-columns', line, text: typed };
  return typed.includes(quoted) || QUOTES_ONE_PART.test(kind)
    ? problem
    : { ...problem, text: typed };
}
