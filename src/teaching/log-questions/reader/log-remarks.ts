/*
 * Handles prose around the logs. It is skipped with a note, or rejected if it states a fact that the solver would
 * ignore.
 */
import { isBlank } from './log-entries.js';
import {
  haveSameNamingStyle,
  CRASHED_KEYWORD_PATTERN,
  containsKeyword,
  isServerName,
  normalizeServerLabel,
  LEADER_KEYWORD_PATTERN,
  unrecognizedWordsInLabel,
  SERVER_KEYWORD_PATTERN,
  TERM_KEYWORD_PATTERN,
  TRAILING_ROLES_REGEX,
} from './log-labels.js';
import type { LogParseNote } from '../log-question.js';
import { hasNoEntries, LogParseError, wordsOf, type Row } from './log-rows.js';

const WORD = /\p{L}{2}|\p{Script=Han}/u;
export const STARTS_WITH_WORD_REGEX = new RegExp(`^(?:[a-z] )?(?:${WORD.source})`, 'iu');
export const NON_LOG_STATE_REGEX =
  /commit ?index|current ?term|applied|voted|(?:next|match|last)\w*index|^(?:commit|total|sum\b)/i;
const SEVERAL_CELLS = /[^\s,] *[\t|;]\s*[^\s|;]|,[^\s,\p{Script=Han}]/u;
const TERMS = /(?<!\d)\d\d?[ ,]+t?\d\d?(?!\d)/i;
const QUESTION = /(?:\p{L}{2} \p{L}|\p{Script=Han}{3}).*\S\?[\s,]*$/u;
const TITLE_WORD = 'logs|question|answer|example|quiz|exercise|source|日志|问题|答案';
const SERVER = String.raw`(?:s|(?:${SERVER_KEYWORD_PATTERN}|follower) ?)\d|${SERVER_KEYWORD_PATTERN} [a-z]|\([a-g]\)`;
const FAILURE = String.raw`${CRASHED_KEYWORD_PATTERN}|crashes|fail(?:s|ed)|dead|offline|partitioned|isolated|故障`;
const NEGATION = 'old|former|previous|ex|deposed|stale|was|not|no|旧|前任';

/** The end of an entry, of a list of entries, or of an empty log. */
const AFTER_ENTRY = String.raw`(?<=[\d)\]}>⟩】]|^\s*-)`;
const REMARK_TEXT = String.raw`(?=[^\p{L}]{0,4}(?:${WORD.source}|[a-z]\d? \p{L}))`;
/** Matches `<- longest log`, `# slow`, `-- slow`, and words that a wide space sets apart. */
export const MARKED_REMARK = new RegExp(
  String.raw`${AFTER_ENTRY}(?:[\s,]*(?:<[-=]+|←|#+|//|--+|[–—]+|(?<= )- ) *${REMARK_TEXT}|(?:\t| {2})\s*(?=\p{L}{2,} \p{L}+(?: |$)|\p{Script=Han}{2}))(?<remark>.*)$`,
  'iu',
);
const BRACKETED_REMARK = new RegExp(
  String.raw`${AFTER_ENTRY}(?:[\s,]+|(?=\(\p{Script=Han}))[([]${REMARK_TEXT}(?<remark>[^()[\]]*)[)\]][\s,]*$`,
  'iu',
);
/** Words that may stand for entries: numbers, placeholders and Raft's own kinds of entry. */
const ENTRY_WORD =
  'one|two|three|four|five|six|seven|eight|nine|ten|twice|times|etc|and|then|or|no-?op|nil|null|none|empty|snap(?:shot)?|config|terms?';
/** Matches a word that is no entry. A number counts only in `2 entries`, and a single letter only as an article. */
const PLAIN_WORD = String.raw`(?!(?:${ENTRY_WORD})(?:\W*$|\W+\w*\d))(?:(?:\p{L}{2}|\p{Script=Han})[\p{L}'-]*|s\d|a(?= \p{L}{2})|\d+ ?(?:entr(?:y|ies)|[条个]\p{L}*))`;
const CHINESE_NUMBERS = String.raw`[一二三四五六七八九十\s,]+$|等等|空操作|快照`;
/** Matches plain words after the entries, as in `1 1 2 longest log`. */
const BARE_REMARK = new RegExp(
  String.raw`(?<=^[\d\s,t[\]-]*[\d\]-])(?:[\s,:]+(?:(?:[-=]+>|→) *)?|(?=\p{Script=Han}))(?!${CHINESE_NUMBERS})(?<remark>${PLAIN_WORD}(?:(?:[ ,]+|(?<=\p{Script=Han})(?=\d))${PLAIN_WORD})*[.!?。]?)[\s,]*$`,
  'iu',
);
/** The forms of a remark after the last entry. Brackets and bare words come last, because they can also be commands. */
export const TRAILING_REMARK_FORMS: readonly (readonly RegExp[])[] = [
  [MARKED_REMARK],
  [MARKED_REMARK, BRACKETED_REMARK],
  [MARKED_REMARK, BRACKETED_REMARK, BARE_REMARK],
];
/** Matches a mention of the leader or of a term that says nothing about the row's own server. */
const MENTION =
  /\b(?:by|from|with|than|to|behind|matches) (?:the )?(?:new )?leader|leaders\b|from term \d+|[与和比被]领导者/gi;

/** True if a remark gives a role, a failure or a term, and therefore must not be skipped. */
export function mayChangeAnswers(remark: string): boolean {
  const state = `(?:${FAILURE}|${LEADER_KEYWORD_PATTERN}|leads|${TERM_KEYWORD_PATTERN}[ :=]*\\d+)`;
  return containsKeyword(state, remark.replaceAll(MENTION, ''));
}

/**
 * True if a row states a fact about the cluster, as `Assume Node 2 is down` does and `Can S1 become leader?` does not.
 */
export function isStatementAboutCluster({ text }: Row): boolean {
  const isQuestion = QUESTION.test(text);
  const role = isQuestion
    ? 'is (?:the )?leader|leader is'
    : `${LEADER_KEYWORD_PATTERN}|leads|has|${TERM_KEYWORD_PATTERN} ?\\d`;
  const isAboutServer =
    containsKeyword(`(?:${SERVER})`, text) && containsKeyword(`(?:${FAILURE}|${role})`, text);
  return isAboutServer || (!isQuestion && NON_LOG_STATE_REGEX.test(text));
}

/**
 * True if a row is prose: either a question, or a phrase that merely starts with a keyword, such as `Leader election`.
 */
export function isSentence(row: Row, rows: readonly Row[]): boolean {
  const { text, label, name } = row;
  if (isServerName(name) && /^\W*t?\d/i.test(row.body) && MARKED_REMARK.test(row.body))
    return false;
  if (QUESTION.test(text)) return !TERMS.test(text) && !isStatementAboutCluster(row);
  const hasKeyword = label !== '' && !isServerName(name) && /^\p{L}+(?: \p{L}{2,})+:?$/u.test(text);
  if (!hasKeyword || hasNoEntries(row) || isStatementAboutCluster(row)) return false;
  const nameWords = new Set(rows.flatMap((other) => other.name.toLowerCase().split(' ')));
  return !wordsOf(row).some((word) => isBlank(word) || nameWords.has(word.toLowerCase()));
}

/** True for a title: a single cell of words, without terms or a label like those of the logs. */
export function isTitle(row: Row, logs: readonly Row[]): boolean {
  const { text, label, name, body } = row;
  const isWords = STARTS_WITH_WORD_REGEX.test(text) && !SEVERAL_CELLS.test(text) && !isBlank(text);
  const hasTerms = TERMS.test(text) || (!hasNoEntries(row) && !WORD.test(body));
  if (
    !isWords ||
    hasTerms ||
    isStatementAboutCluster(row) ||
    /^(?:follower|candidate) \d/i.test(text)
  )
    return false;
  if (label === '' || containsKeyword(`(?:${TITLE_WORD})`, name)) return true;
  const isLikeLog = logs.some((other) => other !== row && haveSameNamingStyle(name, other.name));
  return name !== '' && !isServerName(name) && !isLikeLog;
}

/** True for a lone `(a)` that labels part of a figure or exercise and cannot be a server's name. */
export function isSubfigureLabel(row: Row, place: number, logs: readonly Row[]): boolean {
  if (!/^(?:[([]?[a-z][)\].]:?|a)$/i.test(row.text.replaceAll(/[\s,;|]/g, ''))) return false;
  const keys = logs.filter((other) => other !== row).map(({ name }) => normalizeServerLabel(name));
  if (keys.some((key) => /^[a-z]$/.test(key))) return false;
  return keys.includes('1') || (place === 0 && keys.length > 1 && !keys.includes('2'));
}

/**
 * Returns a note for an ignored remark, as in `S1 (slow)`. Throws for remarks that matter, such as `(old leader)` or
 * `(offline)`.
 */
export function notesForIgnoredRemarks(log: Row): readonly LogParseNote[] {
  const text = unrecognizedWordsInLabel(log);
  if (text === '') return [];
  const deniesRole =
    containsKeyword(`(?:${NEGATION})`, text) &&
    containsKeyword(`(?:${LEADER_KEYWORD_PATTERN}|${CRASHED_KEYWORD_PATTERN})`, log.label);
  if (deniesRole || containsKeyword(`(?:${FAILURE})`, text) || NON_LOG_STATE_REGEX.test(text))
    throw new LogParseError('not-a-log', log);
  return [{ kind: 'line-skipped', text }];
}

/**
 * Removes the remarks after the last entries, with a note for each. A remark that is only a role is kept as that role.
 * Throws for other remarks that would change the answers, such as `<- was leader`.
 */
export function splitOffTrailingRemarks(
  logs: readonly Row[],
  forms: readonly RegExp[],
): { logs: readonly Row[]; notes: readonly LogParseNote[] } {
  const notes: LogParseNote[] = [];
  const wordAfterEntries = new Map<string, string>();
  function withoutRemark(log: Row, form: RegExp): Row {
    const match = form.exec(log.body);
    if (match === null) return log;
    const text = match.groups?.['remark']?.replace(/[\s,]+$/, '') ?? '';
    const body = log.body.slice(0, match.index);
    if (TRAILING_ROLES_REGEX.test(`(${text})`))
      return { ...log, body, rolesAfter: `${log.rolesAfter ?? ''}(${text})` };
    if (mayChangeAnswers(text)) throw new LogParseError('after-terms', log, text);
    // The rows that tell a follower's number from its first term were compared before the remark was removed.
    if (/^follower \d+[ ,]+\d/i.test(log.text)) throw new LogParseError('no-name', log);
    // Different single words after the same entries may be commands, which would make the logs impossible.
    if (form !== MARKED_REMARK && !text.includes(' ')) {
      if ((wordAfterEntries.get(body.trim()) ?? text) !== text)
        throw new LogParseError('unclear-commands', log);
      wordAfterEntries.set(body.trim(), text);
    }
    notes.push({ kind: 'remark-skipped', text });
    return { ...log, body };
  }
  return { logs: logs.map((log) => forms.reduce(withoutRemark, log)), notes };
}
