/*
 * Tells the prose around the logs from their rows and entries.
 */
import { commandsIn, isBlank, parseTermCell } from './log-entries.js';
import { deniesCrashes } from './log-harmless-text.js';
import {
  styleOf,
  CLOSE,
  COMPARISON,
  CRASH_SYNONYM,
  isFollower,
  isLogLabel,
  isPlainTermLabel,
  isSettingLabel,
  hasServer,
  FOLLOWER_KEYWORD_PATTERN,
  containsKeyword,
  isServerName,
  matchesWholeText,
  normalizeServerLabel,
  LEADER_KEYWORD_PATTERN,
  SERVER_KEYWORD_PATTERN,
  TERM_KEYWORD_PATTERN,
  TRAILING_ROLES_REGEX,
} from './log-labels.js';
import { isRoleName } from './log-names.js';
import {
  FAILURE,
  isOnlyRole,
  isOrdinaryRole,
  mayChangeAnswers,
  NON_LOG_STATE_REGEX,
  withoutMentions,
} from './log-roles.js';
import { LOG_QUESTION_LIMITS } from '../log-question.js';
import { hasNoEntries, isLoneLabel, wordsOf, type LeftOutText, type Row } from './log-rows.js';

const WORD = /\p{L}{2}|\p{Script=Han}/u;
export const STARTS_WITH_WORD_REGEX = new RegExp(`^(?:[a-z] )?(?:${WORD.source})`, 'iu');
const SEVERAL_CELLS = /[^\s,] *[\t|;]\s*[^\s|;]|,[^\s,\p{Script=Han}]/u;
const TERMS = /(?<!\d)\d\d?(?:[ ,]+|\p{Pe}[ ,]*\p{Ps})t?\d\d?(?!\d)/iu;
const QUESTION = /^(?=.*\S\?[\s,]*$).*?(?:\p{L}{2} \p{L}|\p{Script=Han}{3}).*\S\?[\s,]*$/u;
/** Words that never name a server or a log. */
const CAPTION_WORD =
  'problem|question|answer|example|quiz|exercise|source|note|hint|time|marks|points|问题|答案';
const TITLE_WORD = `${CAPTION_WORD}|logs|日志`;
const SERVER = String.raw`(?:s|(?:${SERVER_KEYWORD_PATTERN}|follower) ?)\d|${SERVER_KEYWORD_PATTERN} [a-z]|\([a-g]\)`;
const EMPTY_SERVER = new RegExp(`(${SERVER})(?: is empty| ?的日志[为是]空)`, 'i');
/** Matches a term at the start of a text, but not the number in `5 servers` or in a date. */
const STARTS_WITH_TERM = /^[^\p{L}\d]*t?\d\d?(?![\d\p{L}]|-\p{L}| [a-z]{3,}s\b| \p{Script=Han})/iu;
/** Matches words that begin like a server's row, or that say that its log is empty. */
const SERVER_ROW = String.raw`^(?:${FOLLOWER_KEYWORD_PATTERN}|candidate|候选人|(?:\p{L}{1,8} ?)?${LEADER_KEYWORD_PATTERN}|${SERVER_KEYWORD_PATTERN})(?:[_-]\d|(?: [a-z])? (?:\p{Ps}?t?\d|-$)|.*[为是]空(?!时))`;
/** Matches an entry in what would be a remark: `1:mov`, `2 x=3` or `then 2`. */
const ENTRY_IN_REMARK =
  /^[^\p{L}\d]*(?:t?\d{1,9} ?(?:[:,\p{Ps}]|\w+ ?[=←])|(?:then|and|plus|然后) ?t?\d+$)/iu;
/** Matches further cells or another log in what would be a remark, as in `slow S2: 1`. */
const LOG_IN_REMARK = /\t *t?\d|\bs\d *: *\d/i;
const ENTRY_IN_BRACKETS = /\p{Ps}(?:\d+ \p{L}+|\p{L}[\w=←]*,? \d+)\p{Pe}/u;
/** Matches any one mark, such as a tick. */
const SYMBOL = String.raw`(?!\uFFFD)[\p{So}√×]\p{Variation_Selector}?`;

/** The end of an entry, of a list of entries, or of an empty log. */
const AFTER_ENTRY = String.raw`(?<=\d|${CLOSE}|^\s*-)`;
const REMARK_TEXT = String.raw`(?=[^\p{L}]{0,4}(?:${WORD.source}|[a-z]\d? \p{L}|${COMPARISON}))`;
/** Refusals recommend `//`, so any text but a number can follow it, even in a row without entries. */
const COMMENT_START = String.raw`(?:^|${AFTER_ENTRY})[\s,]*//+ *(?=[^\s\d/])`;
/** Matches `<- longest log`, `# slow`, `-- slow`, `✓`, and words that a wide space sets apart. */
export const MARKED_REMARK = new RegExp(
  String.raw`(?:(?<=[^\s,])[\s,]*(?=${SYMBOL}(?:[\s,]*$| *${REMARK_TEXT}))|${AFTER_ENTRY}(?:[\s,]*(?:<[-=]+|←|#+|//|--+|[–—]+|(?<= )- ) *${REMARK_TEXT}|(?:\t| {2})\s*(?=\p{L}{2,} \p{L}+(?: |$)|\p{Script=Han}{2}))|${COMMENT_START})(?<remark>.*)$`,
  'iu',
);
const IN_BRACKETS = String.raw`\p{Ps}${REMARK_TEXT}(?<remark>[^\p{Ps}\p{Pe}]*)\p{Pe}[\s,]*$`;
const SPACED_REMARK = new RegExp(String.raw`${AFTER_ENTRY}[\s,]+${IN_BRACKETS}`, 'iu');
const BRACKETED_REMARK = new RegExp(String.raw`${AFTER_ENTRY}[\s,]*${IN_BRACKETS}`, 'iu');
/** Words that may stand for entries: numbers, placeholders and Raft's own kinds of entry. */
const ENTRY_WORD =
  'one|two|three|four|five|six|seven|eight|nine|ten|twice|times|etc|and|then|or|no-?op|nil|null|none|empty|snap(?:shot)?|config|terms?';
/** Matches a word that is no entry. A number counts only in `2 entries`, and a single letter only as an article. */
const PLAIN_WORD = String.raw`(?!(?:${ENTRY_WORD})(?:\W*$|\W+\w*\d))(?:(?=${WORD.source})[\p{L}'-]+|s\d|a(?= \p{L}{2})|\d+ ?(?:entr(?:y|ies)|[条个]\p{L}*))`;
const CHINESE_NUMBERS = String.raw`[一二三四五六七八九十\s,]+$|等等|空操作|快照`;
/** Matches plain words after the entries, as in `1 1 2 longest log`. */
const BARE_REMARK = new RegExp(
  String.raw`(?<![\s,])(?!\d)(?<=^[\d\s,t[\]-]{0,400}[\d\]-]|[^\P{Pe})]|>)(?:[\s,:]+(?![\s,:])(?:(?:[-=]+>|→) *)?|(?=\p{Script=Han}))(?!${CHINESE_NUMBERS})(?<remark>${PLAIN_WORD}(?:(?:[ ,]+|(?<=\p{Script=Han})(?=\d))${PLAIN_WORD})*[.!?。]?)[\s,]*$`,
  'iu',
);
/** Matches a remark between two entries, as in `1 1 (committed) 2`, unless it may stand for entries or for a gap. */
const INNER_REMARK = new RegExp(
  String.raw`(?<=\d|${CLOSE}) \((?!${ENTRY_WORD}|missing|gap|lost|缺)(?<remark>${COMPARISON}|(?:${WORD.source})[\p{L} -]*)\)(?= \p{Ps}?t?\d)`,
  'iu',
);
/** The forms of a remark in a log. Brackets and bare words come last, because they can also be commands. */
export const REMARK_FORMS: readonly (readonly RegExp[])[] = [
  [MARKED_REMARK],
  [MARKED_REMARK, SPACED_REMARK],
  [MARKED_REMARK, BRACKETED_REMARK],
  [MARKED_REMARK, BRACKETED_REMARK, BARE_REMARK],
  [MARKED_REMARK, BRACKETED_REMARK, BARE_REMARK, INNER_REMARK],
];

/**
 * True if a row states a fact about the cluster, as `Assume Node 2 is down` does and `Can S1 become leader?` does not.
 */
export function isStatementAboutCluster({ text }: Row): boolean {
  const isQuestion = QUESTION.test(text);
  const role = isQuestion
    ? 'is (?:the )?leader|leader is'
    : `${LEADER_KEYWORD_PATTERN}|leads|has|${TERM_KEYWORD_PATTERN} ?\\d`;
  const isAboutServer =
    containsKeyword(SERVER, text) && containsKeyword(`${FAILURE}|${role}`, withoutMentions(text));
  return isAboutServer || (!isQuestion && NON_LOG_STATE_REGEX.test(text));
}

/** Matches words that may pick out a server or a term, as in `崩溃：第二台` and `崩溃：全部`. */
const CHINESE_VALUE = /[一二两三四五六七八九十甲乙丙丁全都所其最首末个台者人空]|节点|服务器|副本/;

/** True for Chinese words after a keyword or a server that give it no value: `崩溃：之后` or `S3 的日志最新`. */
function isChinesePhrase(row: Row, rows: readonly Row[]): boolean {
  const { label, name, body } = row;
  if (label === '' || !/^\p{Script=Han}+。?$/u.test(body)) return false;
  const others = rows.filter((other) => other !== row);
  if (isServerName(name)) return body.startsWith('的日志') && hasServer(others, name);
  if (!isSettingLabel(label) || CHINESE_VALUE.test(body)) return false;
  // Without a first server, `领导者：无` may be an empty log.
  if (/^[无未没]/.test(body)) return hasServer(others, '1');
  const mayBeName = others.some(
    (other) => /^\p{Script=Han}+$/u.test(other.name) && !isLogLabel(other.name),
  );
  return !mayBeName && rows.find((other) => other.label !== '' || TERMS.test(other.text)) === row;
}

/** True for `Term 2 Exam` and `Term 1, 2024`, unless the row is in a server's block or may be one of several logs. */
function isTitleWithTerm(row: Row, rows: readonly Row[]): boolean {
  const [, second] = wordsOf(row);
  if (!isPlainTermLabel(row.label) || !/^\p{L}+ ?\d/u.test(row.text) || second === undefined)
    return false;
  if (isBlank(second) || parseTermCell(second) <= LOG_QUESTION_LIMITS.maxTerm) return false;
  const isInBlock = rows.some(
    (other) => other.line < row.line && isLoneLabel(other) && isServerName(other.name),
  );
  return !isInBlock && rows.filter(({ label }) => label === row.label).length === 1;
}

/**
 * True if a row is prose: a comparison, a question, or a phrase that merely starts with a keyword, such as
 * `Leader election`.
 */
export function isSentence(row: Row, rows: readonly Row[]): boolean {
  const { text, label, name } = row;
  if (matchesWholeText(String.raw`\(${COMPARISON}\)`, text)) return true;
  if (deniesCrashes(text) || isTitleWithTerm(row, rows)) return true;
  if (isServerName(name) && /^\W*t?\d/i.test(row.body) && MARKED_REMARK.test(row.body))
    return false;
  if (label !== '' && !containsKeyword(`${TITLE_WORD}|q`, name) && STARTS_WITH_TERM.test(row.body))
    return false;
  if (QUESTION.test(text)) return !TERMS.test(text) && !isStatementAboutCluster(row);
  if (isChinesePhrase(row, rows)) return !isStatementAboutCluster(row);
  const hasKeyword = label !== '' && !isServerName(name) && /^\p{L}+(?: \p{L}{2,})+:?$/u.test(text);
  if (!hasKeyword || hasNoEntries(row) || isStatementAboutCluster(row)) return false;
  const nameWords = new Set(rows.flatMap((other) => other.name.toLowerCase().split(' ')));
  return !wordsOf(row).some((word) => isBlank(word) || nameWords.has(word.toLowerCase()));
}

/** True for a title: a single cell of words, without terms or a label like those of the logs. */
export function isTitle(row: Row, logs: readonly Row[]): boolean {
  const { text, label, name, body } = row;
  const isWords = STARTS_WITH_WORD_REGEX.test(text) && !SEVERAL_CELLS.test(text) && !isBlank(text);
  if (!isWords || isStatementAboutCluster(row) || containsKeyword(SERVER_ROW, text)) return false;
  if (TERMS.test(text) || (!hasNoEntries(row) && !WORD.test(body))) return false;
  const emptyServer = EMPTY_SERVER.exec(text)?.[1];
  if (emptyServer && !hasServer(logs, emptyServer)) return false;
  const hasBlocks = logs.some((log) => isLogLabel(log.name));
  if (hasBlocks && (isOnlyRole(text) || mayChangeAnswers(/\(.*/.exec(text)?.[0] ?? '')))
    return false;
  if (label === '')
    return commandsIn(row).length < 2 || !/^\S+ \W?\d/.test(text) || /^(?:fig|图)/i.test(text);
  const mayBeEntry =
    commandsIn(row).length > 0 || logs.some((log) => log !== row && log.line === row.line);
  if (containsKeyword(CAPTION_WORD, name) && !mayBeEntry) return true;
  const isRowOfBlock =
    name === '日志' &&
    /[\d-]/.test(body) &&
    logs.some((other) => other !== row && other.name === name);
  // Above the logs, `Duration: 10 min` is a title.
  const isAmount =
    /^ *\d+ \D*$/.test(body) &&
    !isRoleName(name) &&
    !logs.some((log) => log.line < row.line && isServerName(log.name));
  if (isRowOfBlock || (STARTS_WITH_TERM.test(body) && !isAmount)) return false;
  if (containsKeyword(TITLE_WORD, name)) return true;
  const isAboveCluster = row === logs[0] && logs.length > 3 && /^s ?1$/i.test(logs[1]?.name ?? '');
  if (isAboveCluster && name === '')
    return hasNoEntries(row)
      ? label.endsWith('日志') || isFollower(label)
      : /^\p{Lo}{2,}$/u.test(body);
  const isLikeLog = logs.some((other) => other !== row && styleOf(other) === styleOf(row));
  return name !== '' && !isServerName(name) && !isLikeLog;
}

/** True for a lone `(a)` that labels part of a figure or exercise and cannot be a server's name. */
export function isSubfigureLabel(row: Row, place: number, logs: readonly Row[]): boolean {
  if (!/^(?:[([]?[a-z][)\].]:?|a)$/i.test(row.text.replaceAll(/[\s,;|]/g, ''))) return false;
  const keys = logs.filter((other) => other !== row).map(({ name }) => normalizeServerLabel(name));
  if (keys.some((key) => /^[a-z]$/.test(key))) return false;
  return keys.includes('1') || (place === 0 && keys.length > 1 && !keys.includes('2'));
}

/** Removes the remarks from the logs, with a note for each. A remark that is only a role is kept as that role. */
export function splitOffRemarks(
  logs: readonly Row[],
  forms: readonly RegExp[],
): { readonly rows: readonly Row[]; readonly notes: readonly LeftOutText[] } {
  const notes: LeftOutText[] = [];
  function withoutRemark(log: Row, form: RegExp, row: number): Row {
    const match = form.exec(log.body);
    if (match === null) return log;
    const text = match.groups?.['remark']?.replace(/(?<![\s,])[\s,]+$/, '') ?? '';
    const before = log.body.slice(0, match.index);
    const body = before + log.body.slice(match.index + match[0].length);
    const isLikeEntries =
      [SPACED_REMARK, BRACKETED_REMARK].includes(form) &&
      /\d/.test(text) &&
      ENTRY_IN_BRACKETS.test(body);
    const hasEntry = ENTRY_IN_REMARK.test(text) && !/^\s+(?:<-|←|#|\/\/) \d/.test(match[0]);
    if (isLikeEntries || hasEntry || LOG_IN_REMARK.test(text)) return log;
    const roles = `(${text.replace(/^[^\p{L}\d]+/u, '').replace(CRASH_SYNONYM, 'crashed')})`;
    const isRole = body === before && TRAILING_ROLES_REGEX.test(roles);
    // In `S2: // crashed`, the log may be unknown instead of empty. Without a label, the row is no log at all.
    const replacesLog = body.trim() === '';
    if (replacesLog && log.label === '') return log;
    if (replacesLog || !(isRole || isOrdinaryRole(text)))
      notes.push({ kind: 'left-out', text, row });
    return { ...log, body, ...(isRole && { rolesAfter: `${log.rolesAfter ?? ''}${roles}` }) };
  }
  return {
    rows: logs.map((log, row) => forms.reduce((rest, form) => withoutRemark(rest, form, row), log)),
    notes,
  };
}
