/* The label of a row is everything before its entries: a name or a keyword, and roles. */

const anyOf = (...sources: readonly string[]) => `(?:${sources.join('|')})`;
/** Chinese puts no space between a keyword and a name. */
const END_OF_KEYWORD = String.raw`(?:(?!\p{L})|(?<=\p{Script=Han})(?=[a-z]))`;
/** Another keyword may follow directly too, unless the words go on as a sentence. */
const END_OF_WORD = String.raw`(?:${END_OF_KEYWORD}|(?=的?(?:日志|任期号?|当前){1,3}(?!\p{L}|\s*$)))`;
export const OPEN = String.raw`[\p{Ps}<]`;
export const CLOSE = String.raw`[\p{Pe}>]`;

export const SERVER_KEYWORD_PATTERN = '(?:server|node|peer|replica|服务器|节点|副本)';
export const INDEX_KEYWORD_PATTERN = '(?:(?:log )?(?:index(?:es)?|indices|idx)|(?:日志 ?)?索引)';
export const LEADER_KEYWORD_PATTERN = anyOf('leader', '领导[者人]');
export const CRASHED_KEYWORD_PATTERN = anyOf('crashed', 'down', '已?(?:宕机|崩溃)');
export const CRASH_SYNONYMS = 'dead|offline|stopped|killed|故障|离线';
/** Matches another word for a crash, if it is a whole cell or remark. In `stopped voting`, it means something else. */
export const CRASH_SYNONYM = new RegExp(`(?<=^|[(,/] ?)(?:${CRASH_SYNONYMS})(?=$|[),/])`, 'i');
export const TERM_KEYWORD_PATTERN = anyOf('(?:current[ _]?)?terms?', '(?:当前)?任期号?');
export const FOLLOWER_KEYWORD_PATTERN = anyOf('follower', '[跟追]随者');
/** Matches a word that leaves the role after it true, as in `New leader`. */
export const BEFORE_LEADER =
  '(?:the|new(?:ly)?|current|elected|act(?:ive|ing)|[当目]前|[现新]任|新|的)';
/** Matches what follows a number that ends a name: the colon of `1: 2`, but not that of the entry `1:add`. */
export const AFTER_NAME = String.raw` *(?:\([^()]*\) *)?(?:=|:(?:t\d|empty|none|空|(?!\p{L}))|log\b|的?日志)`;
/** Matches the follower role, except in names such as `Follower A` and `Follower 1` at the start of a row. */
const FOLLOWER_WORD = anyOf(
  `(?<!^)${FOLLOWER_KEYWORD_PATTERN}`,
  String.raw`^follower(?! ?\d| [a-z]\b)`,
  String.raw`^[跟追]随者(?!\d| \d+(?:${AFTER_NAME}|(?: ?\([\p{L}\d ,]*\))? *[\t,])| ?[a-z]\b)`,
);

const ROLE = anyOf(LEADER_KEYWORD_PATTERN, CRASHED_KEYWORD_PATTERN, FOLLOWER_WORD) + END_OF_WORD;
/** Matches a server's current term, as in `for term 8` or `(term 8)`, but not the first entry in `S1 terms: 1 1 2`. */
const OWN_TERM = anyOf(
  String.raw`(?:for|of|in) term \d+`,
  String.raw`${TERM_KEYWORD_PATTERN}[ :=]*\d+(?=[):]|, *\p{L}{2})`,
);
/** Matches a remark that compares two entries, such as `X != B`. */
export const COMPARISON = String.raw`[a-z]\d? ?(?:[!=]=|<>|≠|[<>]=?) ?[a-z]\d?`;
/** Matches a remark in parentheses, such as `(slow)` or `(candidate, term 3)`. */
const REMARK = String.raw`\(${COMPARISON}\)|\((?=\p{L}{2}|\p{L}\))(?:[\p{L} ,:=-]|(?<=${TERM_KEYWORD_PATTERN}[ :=]*)\d\d?)+\)`;
/** Matches the roles after a name, such as ` (leader, term 4)`, ` crashed` or `*`. */
const ROLES = String.raw`(?: *(?:${REMARK})|[ ,(/[–—-]*${anyOf(ROLE, OWN_TERM)}[)\]]?|\*){0,4}`;
/**
 * Matches trailing roles, as in `1 1 2 (leader)`. A role is required, because `(term 4)` alone may describe the last
 * entry.
 */
export const TRAILING_ROLES_REGEX = new RegExp(
  String.raw`(?<! ) *\(${ROLE}(?:[ ,]+${anyOf(ROLE, OWN_TERM)})*\)[\s,]*$`,
  'iu',
);
/** Matches the end of `Leader log` and `领导者的日志`. */
const LOG_AFTER_NAME = String.raw`(?: log| ?的?日志)`;
/** Matches the words after the name in `S1 log:`, `S1.log =` and `S1 candidate:`. */
const WORDS_AFTER_NAME = String.raw`(?:[ .](?:log|terms?)|[ .]?的?(?:日志|任期))${END_OF_WORD}(?! \d+:)|(?:(?: \p{L}{2,})+|候选[人者])(?= *:)`;

const END_OF_NAME = String.raw`(?:(?![\p{L}\d])|(?=的?(?:日志|任期)|候选|${ROLE}))`;
/** Matches names such as `Server 2` and `Node b`. */
const WORD_AND_ID = String.raw`${SERVER_KEYWORD_PATTERN}(?!s\b) ?(?:#?\d+|[a-z])${END_OF_NAME}`;
/** Matches names such as `S1` and `log1`, but not the term `t1`. */
const NUMBERED_WORD = String.raw`(?!t\d)(?:[a-z]+|${FOLLOWER_KEYWORD_PATTERN}|日志)\d+${END_OF_NAME}`;
/** Matches list letters such as `(a)`, `a)` and `a.`. */
const LIST_LETTER = String.raw`[([]?[a-z][)\].]`;
/** Matches a single-letter name such as `A`, but not the article in `A quiz`. */
const LETTER = String.raw`[a-z](?![\p{L}\d]| +(?!${ROLE}|(?:empty|none) *$)\p{L}{2})`;
/** `(1)` or `1.` before terms, but not the entries `(1) (1) (2)` */
const LIST_NUMBER = String.raw`(?:[([]\d[)\]]|\d[.)](?=\s))(?=\s*[^\s,([]|\s*[([]\d+[ ,])`;
const SERVER_NAME = anyOf(WORD_AND_ID, NUMBERED_WORD, LIST_LETTER, LETTER, LIST_NUMBER);
const KEYWORD =
  anyOf(INDEX_KEYWORD_PATTERN, SERVER_KEYWORD_PATTERN, TERM_KEYWORD_PATTERN) + END_OF_KEYWORD;
/** Matches the part after the keyword in names such as `node-1:` and `Server one:`. */
const REST_OF_NAME = String.raw`[_.-]\w+ *[:\t,(]| \p{L}+(?: \(.*\))?:`;
const WORDS = String.raw`(?!t\d)\p{L}[\p{L}\d_.-]*(?: \p{L}[\p{L}\d_.-]*)*`;

/** Label patterns, tried in order. Any name is accepted before a colon or in its own cell. */
const LABELS = [
  String.raw`(?<name>${SERVER_NAME})(?:[.)](?=[\s:,]|$))?${ROLES}(?:${WORDS_AFTER_NAME})?`,
  String.raw`[([](?<name>${WORD_AND_ID}|${NUMBERED_WORD})[)\]]${ROLES}`,
  String.raw`\(?${ROLE}\)?(?: |(?<=\p{Script=Han}))\(??(?<name>${SERVER_NAME})\)?${ROLES}(?= *[:=]|[\s,]+(?:[\d[-]|empty)|(?<=${FOLLOWER_KEYWORD_PATTERN}.*)[\s,]*$)`,
  String.raw`任期 ?\d+ ?的 ?${ROLE}`,
  `(?<name>${KEYWORD})(?!${REST_OF_NAME})`,
  String.raw`\(?${ROLE}\)?${ROLES}(?:${LOG_AFTER_NAME}(?= *[:=]))?`,
  String.raw`(?<name>(?:${FOLLOWER_KEYWORD_PATTERN}|backup|备份) \d)(?=,)`,
  String.raw`(?<name>${WORDS}(?:(?<! [a-z]|\d) \d+)?)(?: ?(?=\()${ROLES})?(?= *[:=\t])`,
  String.raw`(?<name>${WORDS})(?: ?(?=\()${ROLES})?(?=,)`,
  String.raw`(?<name>\d+)(?= *:(?:\s|$))`,
  String.raw`(?<name>\d[.)])(?=:|\s*$| +\()`,
  String.raw`(?<name>(?!t\d)[\p{L}#][^:\t,]*|\d+(?:\.\d+){3})${ROLES}(?=:)`,
  String.raw`(?<name>log\(\w+\)|#(?=[\s,]))`,
].map((source) => new RegExp(`^${source}`, 'iu'));
const STARTS_WITH_COMMAND = /^(?:[xyz]=\w|\w+ *(?:←|<-))/;
const EMPTY_LOG = /^(?:empty|none|空)[\s,]*$/i;
const END_OF_LABEL = /^ *(?:[-=]>|→|:=?|=)? *[\t,]?/;
const WORDS_BEFORE_LEADER = new RegExp(
  String.raw`^(?:${BEFORE_LEADER} ?)+(?=${LEADER_KEYWORD_PATTERN}(?!s|\P{L}*\p{L}{2}(?<!te|lo|fo|任期|日志|的日)).*[\d[-])`,
  'iu',
);
/** Matches the role in `S1 (L)`. */
const SHORT_LEADER = /(?<=^(?!t\d)\p{L}+ ?\d ?)\(L\)(?=[\s:,])/u;
const INDENT = /^[\s,{]*(?=[\p{L}(])/u;

export interface LabelledText {
  /** Everything before the entries, such as `S1 (leader)`. */
  readonly label: string;
  /** The label without its roles, such as `S1` or `(a)`. */
  readonly name: string;
  /** The text of the entries, with tabs or commas between cells. */
  readonly body: string;
}

export function splitOffLabel(text: string): LabelledText {
  const start = text
    .replace(INDENT, '')
    .replace(WORDS_BEFORE_LEADER, '')
    .replace(SHORT_LEADER, '(leader)')
    .replace(/\(.*\)/, (remarks) => remarks.replace(CRASH_SYNONYM, 'crashed'));
  const match = LABELS.find((form) => form.test(start))?.exec(start);
  if (!match || STARTS_WITH_COMMAND.test(start) || EMPTY_LOG.test(start))
    return { label: '', name: '', body: start };
  const [label] = match;
  const body = start.slice(label.length).replace(END_OF_LABEL, '');
  return { label, name: match.groups?.['name'] ?? '', body };
}

/** Returns a test for any keyword pattern. Each is compiled once, which takes far longer than matching it. */
function keywordTest(before: string, after: string): (word: string, text: string) => boolean {
  const compiled: Record<string, RegExp> = {};
  return (word, text) =>
    (compiled[word] ??= new RegExp(before + anyOf(word) + after, 'iu')).test(text);
}
/** Matches anywhere except between two Latin letters. */
export const WORD_EDGE = '(?!(?<=[a-z])[a-z])';
export const matchesWholeText = keywordTest('^', '$');
export const containsKeyword = keywordTest(WORD_EDGE, WORD_EDGE);
export const isServerName = (name: string): boolean => matchesWholeText(SERVER_NAME, name);
export const isLeaderLabel = (label: string): boolean =>
  matchesWholeText(LEADER_KEYWORD_PATTERN, label);
export const isTermLabel = (label: string): boolean =>
  matchesWholeText(TERM_KEYWORD_PATTERN, label);
/** True for `term`, which may mean the terms of entries or a university's term, unlike `currentTerm`. */
export const isPlainTermLabel = (label: string): boolean =>
  isTermLabel(label) && !/^(?:current|当前)/i.test(label);
export const isSettingLabel = (label: string): boolean =>
  isLeaderLabel(label) || isTermLabel(label) || matchesWholeText(CRASHED_KEYWORD_PATTERN, label);
export const isLogLabel = (label: string): boolean => /^(?:log|entries|日志|条目)$/i.test(label);
export const isFollower = (label: string): boolean => matchesWholeText(FOLLOWER_WORD, label);

const PUNCTUATION = /[^\p{L}\d]/gu;
const SERVER_PREFIX = new RegExp(String.raw`^(?:s|${SERVER_KEYWORD_PATTERN})(?=\d)`);
/** Normalizes a name for comparison, so that `(a)` equals `A`, and `Server 2` equals `S2` and `2`. */
export const normalizeServerLabel = (name: string): string =>
  name.toLowerCase().replaceAll(PUNCTUATION, '').replace(SERVER_PREFIX, '');
export const hasServer = (rows: readonly LabelledText[], server: string): boolean =>
  rows.some(({ name }) => name && normalizeServerLabel(name) === normalizeServerLabel(server));

const NUMBER_OR_LETTER = /\d+(?:\.\d+)*|(?<![\p{Script=Latin}\d_])[a-z](?![\p{Script=Latin}\d_])/u;
export const isFreeFormName = (name: string): boolean =>
  name !== '' && !NUMBER_OR_LETTER.test(name.toLowerCase());
/** Replaces a name's number or letter with `#`. */
export const patternOfName = (name: string): string =>
  name.toLowerCase().replace(NUMBER_OR_LETTER, '#');
/** The style is the same for S1 and S2, for (a) and (b), and for Alice and Bob. */
export const styleOf = ({ name }: LabelledText): string =>
  isFreeFormName(name) ? 'free' : patternOfName(name);
