/*
 * Reads entries that have a second number beside their term, such as `(3,2)`. Each pair is first replaced by a
 * placeholder, so that the ordinary reader finds the logs. The term is then chosen only if the text makes it clear.
 */
import type { LogParseNote } from '../log-question.js';
import type { WrittenLog } from './log-entries.js';
import { CLOSE, OPEN, matchesWholeText, INDEX_KEYWORD_PATTERN } from './log-labels.js';
import { LogParseError, type Line } from './log-rows.js';

type Meaning = 'index' | 'term' | 'command';
/** What the first and the second number of a pair are. */
type PairOrder = readonly [Meaning, Meaning];

interface Pair {
  readonly line: number;
  readonly numbers: readonly [number, number];
  /** The order that the pair itself states, as `3(t2)` does. */
  readonly order: PairOrder | null;
  readonly command: string | undefined;
}

export interface PairedText {
  /** The lines without the heading, and with a placeholder for each pair. */
  readonly lines: readonly Line[];
  readonly pairs: readonly Pair[];
  /** The order that a heading such as `(index, term)` states. */
  readonly heading: PairOrder | null;
}

const INDEX_FIRST: PairOrder = ['index', 'term'];
const TERM_FIRST: PairOrder = ['term', 'index'];

const TERM_WORD = 'term|任期';
const COMMAND_WORD = 'command|cmd|op(?:eration)?|value|命令|值';
const MEANING = `(?:${INDEX_KEYWORD_PATTERN}|${TERM_WORD}|${COMMAND_WORD})`;
const MEANINGS = `(${MEANING}) *[,.:/@(-] *(${MEANING})(?:, *(?:${COMMAND_WORD}))?`;
/** Matches a heading in brackets anywhere, or one without brackets that ends a line, as in `Format: term.index`. */
const HEADING = new RegExp(
  String.raw`${OPEN} *${MEANINGS} *${CLOSE}|(?! )(?<=(?:^|[|;:]| as| is| are) *)${MEANINGS}\)?[.:]?\s*$`,
  'giu',
);

/** Matches a number and the word that may stand before it: `2`, `t2` or `index=2`. */
const NUMBER = `(?:(${TERM_WORD}|${INDEX_KEYWORD_PATTERN}|[ti]) ?[=:]? ?)?(\\d+)`;
const START = String.raw`(?<![\p{L}\d.])`;
/** The forms of a pair. Each captures two words and numbers, and the first form can also capture a command. */
const PAIR_FORMS = [
  String.raw`${OPEN} *${NUMBER}(?: *, *| +)${NUMBER}(?: *, *(\p{L}[^\p{Ps}\p{Pe}>,]*?))? *${CLOSE}`,
  String.raw`${START}${NUMBER}(?!\.0+(?!\d))[.:/@-]${NUMBER}(?![.:/@-]?\d)`,
  String.raw`${START}${NUMBER} ?${OPEN}${NUMBER}${CLOSE}`,
  String.raw`${START}()(\d+) (t)(\d+)`,
].map((source) => new RegExp(source, 'giu'));
const PLACEHOLDER = 't1';
const ADJACENT_PLACEHOLDERS = / t1 [\s,|]* t1 /;

function meaningOf(word: string): Meaning {
  if (matchesWholeText(`t|${TERM_WORD}`, word)) return 'term';
  return matchesWholeText(COMMAND_WORD, word) ? 'command' : 'index';
}

function pairOf(line: number, match: RegExpExecArray): Pair {
  const [, firstWord = '', first, secondWord = '', second, command] = match;
  const orders = [
    ...(firstWord === '' ? [] : [meaningOf(firstWord) === 'term' ? TERM_FIRST : INDEX_FIRST]),
    ...(secondWord === '' ? [] : [meaningOf(secondWord) === 'term' ? INDEX_FIRST : TERM_FIRST]),
  ];
  return { line, numbers: [Number(first), Number(second)], order: theOnly(orders), command };
}

/** Returns the order if all of these are the same, and otherwise null. */
const theOnly = (orders: readonly (PairOrder | null)[]): PairOrder | null =>
  new Set(orders.map(String)).size === 1 ? (orders[0] ?? null) : null;

function headingsIn({ text }: Line): readonly PairOrder[] {
  return [...text.matchAll(HEADING)].flatMap(([, ...groups]) => {
    const [first = 'term', second = 'term'] = groups.filter(Boolean).map(meaningOf);
    return (first === 'term') === (second === 'term') ? [] : [[first, second] as const];
  });
}

function withoutHeading(line: Line): Line {
  if (headingsIn(line).length === 0) return line;
  const hasOtherContent = /[\d|;\t]/.test(line.text);
  const text = hasOtherContent ? line.text.replaceAll(HEADING, '\n') : '';
  // Between logs on one line, the heading's separator goes too, or it would add an empty log.
  return { ...line, text: text.replaceAll(/^ *\n *[|;]|[|;] *\n *(?=[|;]|$)|\n/g, '') };
}

/** Finds the pairs in a text, which must all have one form. Returns null if there are none. */
export function findPairs(written: readonly Line[]): PairedText | null {
  const lines = written.map(withoutHeading);
  const [best] = PAIR_FORMS.map((form) => ({
    form,
    pairs: lines.flatMap(({ line, text }) => [...text.matchAll(form)].map((m) => pairOf(line, m))),
  })).toSorted((a, b) => b.pairs.length - a.pairs.length);
  if (best === undefined || best.pairs.length === 0) return null;
  const replaced = (text: string): string => text.replaceAll(best.form, ` ${PLACEHOLDER} `);
  return {
    lines: lines.map((one) => ({ ...one, text: replaced(one.text) })),
    pairs: best.pairs,
    heading: theOnly(written.flatMap(headingsIn)),
  };
}

/** True if each pair could also be a whole log of two entries, as in `S1: [1, 2]`. */
export const mayBeShortLogs = ({ pairs, lines }: PairedText): boolean =>
  pairs.every(({ order, command }) => order === null && command === undefined) &&
  !lines.some(({ text }) => ADJACENT_PLACEHOLDERS.test(text));

type PairLog = readonly Pair[];

const mayBeLog = ({ numbers: [a, b], command }: Pair): boolean => a <= b && command === undefined;
const placeOf = (pair: Pair): Line => ({ line: pair.line, text: pair.numbers.join(', ') });
const columnOf = (log: PairLog, column: number): number[] =>
  log.map(({ numbers }) => numbers[column] ?? NaN);
const firstOf = (logs: readonly PairLog[], column: number): number =>
  logs.find((log) => log.length > 0)?.[0]?.numbers[column] ?? NaN;

/** Returns the position of the first log whose numbers in this column do not count up from the common start, or -1. */
const findMiscountedLog = (logs: readonly PairLog[], column: number): number =>
  logs.findIndex((log) => columnOf(log, column).some((n, i) => n !== firstOf(logs, column) + i));

/**
 * Returns the order if one column counts 1, 2, 3, and the other can be terms but not indexes. If both columns count from
 * 1, they are equal, and the order does not matter.
 */
function inferOrder(logs: readonly PairLog[]): PairOrder | null {
  // Single pairs do not count up, and a lone list such as `(1,1) (1,2) (1,3)` may be three logs.
  const mayBeCluster = logs.length === 1 && logs.flat().length > 2 && logs.flat().every(mayBeLog);
  if (mayBeCluster || logs.every((log) => log.length < 2)) return null;
  const counts = (column: number) => findMiscountedLog(logs, column) === -1;
  const countsFromOne = (column: number) => counts(column) && firstOf(logs, column) === 1;
  const neverFalls = (column: number) =>
    logs.every((log) => columnOf(log, column).every((n, i, all) => n >= (all[i - 1] ?? 1)));
  const isIndex = (column: number, other: number) =>
    countsFromOne(column) && (countsFromOne(other) || (!counts(other) && neverFalls(other)));
  if (isIndex(0, 1)) return INDEX_FIRST;
  return isIndex(1, 0) ? TERM_FIRST : null;
}

/**
 * Replaces the placeholders in logs with the terms of the pairs. Returns null if some entries are not pairs, and throws
 * if it is unclear which number is the term.
 */
export function withTermsOfPairs(
  placeholders: readonly WrittenLog[],
  { pairs, heading }: PairedText,
): { logs: readonly WrittenLog[]; notes: readonly LogParseNote[]; firstIndex?: number } | null {
  const logLines = new Set(placeholders.map(({ row }) => row.entriesLine ?? row.line));
  const unused = pairs.filter(({ line }) => logLines.has(line));
  if (unused.length !== placeholders.flatMap(({ terms }) => terms).length) return null;
  const logs = placeholders.map(({ terms }) => unused.splice(0, terms.length));
  const [first] = logs.flat();
  if (first === undefined) return null;

  const stated = logs.flat().flatMap(({ order }) => (order === null ? [] : [order]));
  const order = stated.length > 0 ? theOnly(stated) : (heading ?? inferOrder(logs));
  if (order === null && stated.length > 0) return null;
  if (order === null) throw new LogParseError('pair-order', placeOf(first));

  const term = order.indexOf('term');
  const index = order.indexOf('index');
  const command = order.indexOf('command');
  const [miscounted] = index === -1 ? [] : (logs[findMiscountedLog(logs, index)] ?? []);
  if (miscounted) throw new LogParseError('pair-indexes', placeOf(miscounted));
  return {
    logs: placeholders.map((written, server) => {
      const log = logs[server] ?? [];
      const commands = log.map((pair) => pair.numbers[command]?.toString() ?? pair.command);
      return {
        ...written,
        terms: columnOf(log, term),
        commands: commands.map((own, i) => own ?? written.commands[i]),
      };
    }),
    notes: [{ kind: term === 0 ? 'term-first' : 'term-second' }],
    ...(index >= 0 && { firstIndex: firstOf(logs, index) }),
  };
}
