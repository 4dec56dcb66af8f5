/*
 * Handles prose around the logs. It is skipped with a note, or rejected if it states a fact that the solver would
 * ignore.
 */
import { isBlank } from './log-entries.js';
import {
  haveSameNamingStyle,
  CRASHED_WORD,
  hasWord,
  isServerName,
  keyOf,
  LEADER_WORD,
  remarkIn,
  SERVER_WORD,
  TERM_WORD,
} from './log-labels.js';
import type { LogNote } from '../log-question.js';
import { hasNoEntries, UnreadableLogs, wordsOf, type Row } from './log-rows.js';

const WORD = /\p{L}{2}|\p{Script=Han}/u;
export const STARTS_WITH_WORD = new RegExp(`^(?:[a-z] )?(?:${WORD.source})`, 'iu');
export const OTHER_STATE =
  /commit ?index|current ?term|applied|voted|(?:next|match|last)\w*index|^(?:commit|total|sum\b)/i;
const SEVERAL_CELLS = /[^\s,] *[\t|;]\s*[^\s|;]|,[^\s,\p{Script=Han}]/u;
const TERMS = /(?<!\d)\d\d?[ ,]+t?\d\d?(?!\d)/i;
const QUESTION = /(?:\p{L}{2} \p{L}|\p{Script=Han}{3}).*\S\?[\s,]*$/u;
const TITLE_WORD = 'logs|question|answer|example|quiz|exercise|source|日志|问题|答案';
const SERVER = String.raw`(?:s|(?:${SERVER_WORD}|follower) ?)\d|${SERVER_WORD} [a-z]|\([a-g]\)`;
const FAILURE = String.raw`${CRASHED_WORD}|crashes|fail(?:s|ed)|dead|offline|partitioned|isolated|故障`;
const NEGATION = 'old|former|previous|ex|deposed|stale|was|not|no|旧|前任';

/**
 * True if a row states a fact about the cluster, as `Assume Node 2 is down` does and `Can S1 become leader?` does not.
 */
export function statesFact({ text }: Row): boolean {
  const isQuestion = QUESTION.test(text);
  const role = isQuestion
    ? 'is (?:the )?leader|leader is'
    : `${LEADER_WORD}|leads|has|${TERM_WORD} ?\\d`;
  const isAboutServer = hasWord(`(?:${SERVER})`, text) && hasWord(`(?:${FAILURE}|${role})`, text);
  return isAboutServer || (!isQuestion && OTHER_STATE.test(text));
}

/**
 * True if a row is prose: either a question, or a phrase that merely starts with a keyword, such as `Leader election`.
 */
export function isSentence(row: Row, rows: readonly Row[]): boolean {
  const { text, label, name } = row;
  if (QUESTION.test(text)) return !TERMS.test(text) && !statesFact(row);
  const hasKeyword = label !== '' && !isServerName(name) && /^\p{L}+(?: \p{L}{2,})+:?$/u.test(text);
  if (!hasKeyword || hasNoEntries(row) || statesFact(row)) return false;
  const nameWords = new Set(rows.flatMap((other) => other.name.toLowerCase().split(' ')));
  return !wordsOf(row).some((word) => isBlank(word) || nameWords.has(word.toLowerCase()));
}

/** True for a title: a single cell of words, without terms or a label like those of the logs. */
export function isTitle(row: Row, logs: readonly Row[]): boolean {
  const { text, label, name, body } = row;
  const isWords = STARTS_WITH_WORD.test(text) && !SEVERAL_CELLS.test(text) && !isBlank(text);
  const hasTerms = TERMS.test(text) || (!hasNoEntries(row) && !WORD.test(body));
  if (!isWords || hasTerms || statesFact(row) || /^(?:follower|candidate) \d/i.test(text))
    return false;
  if (label === '' || hasWord(`(?:${TITLE_WORD})`, name)) return true;
  const isLikeLog = logs.some((other) => other !== row && haveSameNamingStyle(name, other.name));
  return name !== '' && !isServerName(name) && !isLikeLog;
}

/** True for a lone `(a)` that labels part of a figure or exercise and cannot be a server's name. */
export function isCaption(row: Row, place: number, logs: readonly Row[]): boolean {
  if (!/^(?:[([]?[a-z][)\].]:?|a)$/i.test(row.text.replaceAll(/[\s,;|]/g, ''))) return false;
  const keys = logs.filter((other) => other !== row).map(({ name }) => keyOf(name));
  if (keys.some((key) => /^[a-z]$/.test(key))) return false;
  return keys.includes('1') || (place === 0 && keys.length > 1 && !keys.includes('2'));
}

/**
 * Returns a note for an ignored remark, as in `S1 (slow)`. Throws for remarks that matter, such as `(old leader)` or
 * `(offline)`.
 */
export function remarkNotes(log: Row): readonly LogNote[] {
  const text = remarkIn(log);
  if (text === '') return [];
  const deniesRole =
    hasWord(`(?:${NEGATION})`, text) && hasWord(`(?:${LEADER_WORD}|${CRASHED_WORD})`, log.label);
  if (deniesRole || hasWord(`(?:${FAILURE})`, text) || OTHER_STATE.test(text))
    throw new UnreadableLogs('not-a-log', log);
  return [{ kind: 'line-skipped', text }];
}
