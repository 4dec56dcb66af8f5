/* Gives each row one kind, by the rules in docs/log-questions.md. */
import { isBlank, SEVERAL_TERMS, termIn } from './log-entries.js';
import {
  areAlike,
  CRASHED_WORD,
  INDEX_WORD,
  isFollower,
  isServerName,
  isWord,
  LEADER_WORD,
  SERVER_WORD,
  TERM_WORD,
} from './log-labels.js';
import { hasNoEntries, isComment, UnreadableLogs, wordsOf, type Row } from './log-rows.js';

type RowKind = 'empty' | 'title' | 'setting' | 'heading' | 'log';
export type RowsByKind = Readonly<Record<RowKind, readonly Row[]>>;

export function classifyRows(rows: readonly Row[]): RowsByKind {
  const byKind: Record<RowKind, Row[]> = {
    empty: [],
    title: [],
    setting: [],
    heading: [],
    log: [],
  };
  for (const row of rows) byKind[kindOf(row, rows, byKind.log.length === 0)].push(row);
  return byKind;
}

function kindOf(row: Row, rows: readonly Row[], isAboveLogs: boolean): RowKind {
  if (row.label === '' && hasNoEntries(row)) return 'empty';
  if (isComment(row)) return 'title';
  if (isSetting(row, rows)) return 'setting';
  if (isHeading(row)) return 'heading';
  if (isAboveLogs && isTitle(row, rows)) return 'title';
  if (isLog(row)) return 'log';
  throw new UnreadableLogs('not-a-log', row);
}

/** `leader: S1` and `leader: 1` are settings. `leader: 1 1 2` is a log, and so is `leader: 1` beside `follower: 1`. */
function isSetting(row: Row, rows: readonly Row[]): boolean {
  if (hasNoEntries(row)) return false;
  if (isWord(TERM_WORD, row.label)) return true;
  const isLeader = isWord(LEADER_WORD, row.label);
  if (!isLeader && !isWord(CRASHED_WORD, row.label)) return false;
  const words = wordsOf(row);
  const mayBeTerms = words.every((word) => isBlank(word) || termIn(word) >= 0);
  if (!mayBeTerms) return true;
  const wouldBeSeveralLeaders = isLeader && words.length > 1;
  return !wouldBeSeveralLeaders && !rows.some(({ label }) => isFollower(label));
}

export const isIndexLabel = (label: string): boolean => isWord(`(?:${INDEX_WORD}|i)`, label);
const isHeading = ({ label }: Row) =>
  isIndexLabel(label) || isWord(`(?:${SERVER_WORD}|id|name)`, label);

const WORD = /\p{L}{2}|\p{Script=Han}/u;
const STARTS_WITH_WORD = new RegExp(`^(?:[a-z] )?(?:${WORD.source})`, 'iu');
const SEVERAL_CELLS = /[^\s,] *[\t|;]\s*[^\s|;]|,[^\s,]/;
const SERVER_MENTION = /\b(?:S|follower )\d\b/i;
/** The answers would ignore what such a row says. */
const OTHER_STATE =
  /commit ?index|current ?term|applied|voted|(?:next|match|last)\w*index|^(?:commit|total|sum\b)/i;

/** A title is words in one cell. It has no terms, and is not about a server. */
function isTitle(row: Row, rows: readonly Row[]): boolean {
  const { text, label, name, body } = row;
  const isWords = STARTS_WITH_WORD.test(text) && !SEVERAL_CELLS.test(text) && !isBlank(text);
  const hasTerms = SEVERAL_TERMS.test(text) || (!hasNoEntries(row) && !WORD.test(body));
  // `isSetting` looks at all rows again, so it comes last.
  const isLikeRow = (other: Row) =>
    other !== row && areAlike(name, other.name) && !isHeading(other) && !isSetting(other, rows);
  const namesServer = label !== '' && (name === '' || isServerName(name) || rows.some(isLikeRow));
  const isAboutServer = namesServer || SERVER_MENTION.test(text) || OTHER_STATE.test(text);
  return isWords && !hasTerms && !isAboutServer;
}

/** A log starts with a label or with its first entry. */
function isLog({ label, name, text }: Row): boolean {
  if (label !== '') return !OTHER_STATE.test(name);
  return isBlank(text) || !STARTS_WITH_WORD.test(text);
}
