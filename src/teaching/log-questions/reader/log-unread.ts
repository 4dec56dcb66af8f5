/*
 * Finds the text that the user must be asked about. The steps of the reader report what they leave out. In case one of
 * them fails to, every word and mark of the text must also be a keyword, a name, a command or part of such a report.
 */
import type { LogParseNote, ParsedLogs, UnreadText } from '../log-question.js';
import { logOf } from '../term-logs.js';
import { deniesCrashes, isHarmlessCell, isHarmlessTitle } from './log-harmless-text.js';
import {
  CRASH_SYNONYMS,
  CRASHED_KEYWORD_PATTERN,
  FOLLOWER_KEYWORD_PATTERN,
  INDEX_KEYWORD_PATTERN,
  LEADER_KEYWORD_PATTERN,
  SERVER_KEYWORD_PATTERN,
  TERM_KEYWORD_PATTERN,
  WORD_EDGE,
  isServerName,
} from './log-labels.js';
import { LINE_BREAK, linesOf, withoutCommentMarks } from './log-lines.js';
import { AFFIRMING_WORD, serversNamedIn } from './log-roles.js';
import {
  isLoneLabel,
  noteSkipped,
  rowOf,
  type LeftOutText,
  type ReaderNote,
  type ReadLogs,
  type Row,
} from './log-rows.js';

/** Matches the words to which the reader gives a meaning. Single letters are names, terms and roles. */
const KEYWORD = new RegExp(
  `${WORD_EDGE}(?:${[
    SERVER_KEYWORD_PATTERN,
    INDEX_KEYWORD_PATTERN,
    TERM_KEYWORD_PATTERN,
    LEADER_KEYWORD_PATTERN,
    FOLLOWER_KEYWORD_PATTERN,
    'log|entry|entrie|content|empty|none|nil|null|unknown|position|slot|number|command|cmd|op|operation|value',
    'name|member|voter|id|me|no|role|state|status|health|type|kind|mode|note|comment|remark|curr?',
    'pre|candidate|primary|master|backup|up|running|a?live|online|ok',
    'to|for|in|rf|self|this|info|debug|trace|[a-z]',
    '日志|条目|内容|序列|位置|命令|名[称字]|主机|成员|[编序]号|身份|健康|类型|备注|说明|未知|不明',
    '候选[人者]|[主从]节点|备份|正常|运行中?|在线|存活',
    AFFIRMING_WORD,
    '[的空无值和与及到至]',
  ].join('|')})s?${WORD_EDGE}`,
  'gi',
);
/** These words have been used only if some server was read as crashed. */
const CRASH_WORD = new RegExp(`${CRASHED_KEYWORD_PATTERN}|${CRASH_SYNONYMS}`, 'gi');
/** Matches a word, a Chinese character, a mark such as `✗`, or an ellipsis. Lines and arrows only arrange the logs. */
const TOKEN = /\p{Script=Han}|[^\P{L}\p{Script=Han}]+|(?![─-╿])[\p{So}*†‡√×]|\.{3,}/gu;

const tokensIn = (text: string): readonly string[] => text.toLowerCase().match(TOKEN) ?? [];
const blank = (text: string): string => ' '.repeat(text.length);

/** Returns the part of a line from its first to its last word that is neither a keyword nor `known`. */
function findUnknownPart(line: string, known: ReadonlySet<string>): string {
  const isKnown = (token: string): boolean => known.has(token.toLowerCase());
  const rest = line
    .replaceAll(TOKEN, (token) => (token.length > 1 && isKnown(token) ? blank(token) : token))
    .replaceAll(/\p{Lu}?\p{Ll}+(?=\p{Lu})/gu, (word) => word.replaceAll(KEYWORD, blank))
    .replaceAll(KEYWORD, blank);
  const unknown = [...rest.matchAll(TOKEN)].filter(([token]) => !isKnown(token));
  const [first, last] = [unknown[0], unknown.at(-1)];
  return first && last ? line.slice(first.index, last.index + last[0].length) : '';
}

/** Returns the words that the reader has neither used nor reported. */
function findDroppedText(
  { question, notes, sources, titles }: ReadLogs,
  text: string,
): LeftOutText[] {
  const reported = notes.flatMap((note) => [
    'text' in note ? note.text : '',
    'column' in note ? note.column : '',
  ]);
  const used = sources.flatMap(({ name, commands }) => [name, ...commands]);
  const known = new Set(
    [...reported, ...used, ...titles].flatMap((one) => tokensIn(one.normalize('NFKC'))),
  );
  return linesOf(text).flatMap(({ line, text: written }) => {
    const part = findUnknownPart(
      question.crashed ? written.replaceAll(CRASH_WORD, blank) : written,
      known,
    );
    if (part === '') return [];
    const rows = sources.flatMap(({ lines }, row) => (lines.includes(line) ? row : []));
    return rows.length === 1
      ? { ...noteSkipped(part), row: rows[0]! }
      : noteSkipped(written.trim());
  });
}

/** Returns the bullets that only some logs have, and that are therefore marks. */
function findLoneBullets({ sources }: ReadLogs, text: string): LeftOutText[] {
  const lines = text.split(LINE_BREAK);
  const bullets = sources.map(
    ({ lines: [line = 0] }) => /^\s*([*+>•]) /.exec(lines[line - 1] ?? '')?.[1],
  );
  if (!bullets.includes(undefined)) return [];
  return bullets.flatMap((bullet, row) =>
    bullet === undefined ? [] : { ...noteSkipped(bullet), row },
  );
}

/** Assigns a field such as `alive: false` to each log in whose block it was written. */
function placeInBlocks(
  note: ReaderNote,
  { sources }: ReadLogs,
  rows: readonly Row[],
): readonly ReaderNote[] {
  if (note.kind !== 'left-out' || note.row !== undefined || !/^[^:]+: *\S+$/.test(note.text))
    return [note];
  const placeOf = (at: number): number => {
    const name = rows
      .slice(0, at)
      .findLast((row) => isLoneLabel(row) && isServerName(row.name))?.name;
    return sources.findIndex((source) => source.name === name);
  };
  const places = rows.flatMap(({ text }, at) => (text === note.text ? placeOf(at) : []));
  const isInBlocks =
    places.length > 0 && !places.includes(-1) && serversNamedIn(note.text).length === 0;
  return isInBlocks ? places.map((row) => ({ ...note, row })) : [note];
}

/** Returns a function that finds the user's own spelling of a text, whose full-width characters the reader has replaced. */
function createQuoter(whole: string): (text: string) => string {
  const lines = whole.split(LINE_BREAK).map((line) => line.trim());
  return (read) => {
    const text = read.normalize('NFKC');
    const line = lines.find((one) => one.normalize('NFKC').includes(text)) ?? text;
    const normal = line.normalize('NFKC');
    if (normal === text) return line;
    return normal.length === line.length
      ? line.slice(normal.indexOf(text)).slice(0, text.length)
      : text;
  };
}

/** Finishes a reading: harmless text that was left out gets a note, and the rest becomes the question's `unread`. */
export function finishReading(reading: ReadLogs, typed: string): ParsedLogs {
  const { question, sources } = reading;
  const asTyped = createQuoter(typed);
  const notes: LogParseNote[] = [];
  const columns = new Set<string>();
  const unread = new Map<string, UnreadText>();
  const text = withoutCommentMarks(typed) ?? typed;
  const rows = linesOf(text).map((line) => rowOf(line));
  const reported = [
    ...reading.notes,
    ...findDroppedText(reading, text),
    ...findLoneBullets(reading, text),
  ];
  for (const note of reported.flatMap((one) => placeInBlocks(one, reading, rows))) {
    if (note.kind !== 'left-out') {
      notes.push('text' in note ? { ...note, text: asTyped(note.text) } : note);
      continue;
    }
    const { column = '', row } = note;
    const server = sources[row ?? -1]?.server;
    const log = logOf(question.logs, server ?? -1);
    const isHarmlessLine =
      (!note.wasInTheWay && isHarmlessTitle(note.text)) ||
      (question.crashed === undefined && deniesCrashes(note.text));
    if (row === undefined && isHarmlessLine)
      notes.push({ kind: 'line-skipped', text: asTyped(note.text) });
    else if (isHarmlessCell(column, note.text, log, question.firstIndex ?? 1)) columns.add(column);
    else {
      const found = {
        text: asTyped(note.text),
        ...(column !== '' && { column: asTyped(column) }),
        ...(server !== undefined && { server }),
      };
      unread.set(JSON.stringify(found), found);
    }
  }
  if (columns.size > 0) notes.unshift({ kind: 'columns-skipped', columns: [...columns] });
  // The texts in the servers' rows come first, and then the other lines in their own order.
  const placeOf = (one: UnreadText): number =>
    one.server ?? question.logs.length + typed.indexOf(one.text);
  const sorted = [...unread.values()].toSorted((a, b) => placeOf(a) - placeOf(b));
  return { question: sorted.length > 0 ? { ...question, unread: sorted } : question, notes };
}
