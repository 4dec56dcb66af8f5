/* Tells words that state a role from words that only mention or deny one. */
import {
  containsKeyword,
  CRASH_SYNONYM,
  CRASHED_KEYWORD_PATTERN as CRASHED,
  FOLLOWER_KEYWORD_PATTERN as FOLLOWER,
  LEADER_KEYWORD_PATTERN as LEADER,
  matchesWholeText,
  SERVER_KEYWORD_PATTERN as SERVER,
  TERM_KEYWORD_PATTERN as TERM,
} from './log-labels.js';
import { LogParseError, noteSkipped, type ReaderNote, type Row } from './log-rows.js';

export const FAILURE = `${CRASHED}|crashes|fail(?:s|ed)|dead|offline|partitioned|isolated|故障`;
export const NON_LOG_STATE_REGEX =
  /commit ?index|current ?term|applied|voted|(?:next|match|last)\w*index|^(?:commit|total|sum\b)/i;
const ROLE = `${LEADER}|${CRASHED}`;
const NO_LONGER = 'old|former|previous|ex|deposed|stale|was|not|no|旧|前任';
const RECOVERED = 'restarted|recovered|[已后](?:重启|恢复)';
/** Words before a role that move it to another time, or make it a wish or a guess. */
const NOT_NOW_BEFORE = String.raw`will|would|may|might|can|cannot|could|should|must|want(?:s|ed)?|tr(?:y|ies|ying|ied)|hopes?|needs?|lacks|lost|loses|without|for|to be(?:come)?|maybe|perhaps|possibl[ey]|potential|future|next|soon|almost|nearly|if|once|last|earlier|formerly|previously|fake|false|可能|也许|[将想要曾原准假找缺]|(?<![当目])前|候选|下一?[任届个]|上一?[任届个]|失去|如果`;
/** Words after a role that do the same, or that make it part of another term. */
const NOT_NOW_AFTER = String.raw`unknown|candidate|election|hint|id|lost|soon|next|before|earlier|once|候选|未知|不明|选举`;
const DOUBT = String.raw`(?:${NOT_NOW_BEFORE})(?![a-z]).*(?:${ROLE})|${LEADER} ?(?:${NOT_NOW_AFTER})|(?:step|count|clock)\w* down|down (?:one|two|by)|entr(?:y|ies) down|(?:${ROLE})过`;
/** Words for taking a role, as in `changed to leader`. */
const BECOMING = String.raw`(?:promot|chang|switch|convert|transition|elect|upgrad|(?:re)?turn|mov|advanc|elevat|r[io]s|rais|restor|revert)\w{0,3} to|(?:went|goes|back|up) to|role of`;
const BECOMING_ZH = '当选|[成变选]为|变成|担任|当上';
const RELATION = String.raw`\b(?:by|from|with|than|to|of|behind|like|matches|follows|same (?:log )?as)(?<!\b(?:${BECOMING})) (?:the )?(?:new )?|(?:[与和比被于同跟随从向由给自了]|落后|领先|等待|不如)(?<![为成选当任上]了)新? ?`;
const DENIAL = String.raw`\b(?:not|never|non)[ -](?:the |a |yet )?|(?:未曾?|没有?|不[是会]?|[不未]可?能|非|无法?|即?将[要会]?)(?:${BECOMING_ZH}|发生)? ?`;
const MENTION = new RegExp(
  String.raw`(?:${RELATION})${LEADER}|(?:${DENIAL})(?:${LEADER}|${FAILURE})|leaders\b|slow\w* down|${LEADER}的(?!日志|任期|当前)|${CRASHED}(?=之?前|后已?(?:重启|恢复))|from term \d+`,
  'gi',
);
/** The words of a label that the answers use. */
const KEYWORDS = new RegExp(
  `${ROLE}|${FOLLOWER}|(?:(?:for|of|in) )?${TERM}(?: unknown)?|log|日志|的|empty|none|空`,
  'gi',
);
/** Words that certainly leave a role true, as in `the new leader`. */
export const AFFIRMING_WORD = String.raw`\b(?:the|a|is|has|as|and|now|just|still|again|went|shut|(?<=crashed )(?:earlier|yesterday|today)|${BECOMING}|of|became|elected|machine|host|process|act(?:ive|ing)|raft|cluster|role|stat(?:e|us)|slow|temporarily|(?:new|current|recent|permanent|sudden|unexpected)(?:ly)?)\b|${SERVER}|[当目]前|现在|[现新本][任届轮]|${BECOMING_ZH}|发生|突然|意外|机器|选出|暂时|已经|角色|状态|[新是成为刚了中]`;
/** Also matches the end of `down for repairs`. */
const AFFIRMING = new RegExp(
  `(?<=${ROLE}) (?:with|for|since|after|at|during|while) .*|${AFFIRMING_WORD}`,
  'gi',
);

/** Matches the number in `S3` and `node-3`, unless the text only refers to that server, as in `behind S3`. */
const SERVER_NUMBER = new RegExp(
  String.raw`(?<![a-z\d]|(?<!(?:logs?|state) )(?:${RELATION}|\b(?:as|for) ))(?:[snp]|(?:${SERVER}|voter)[ _#-]*)(\d\d?)(?!\w)`,
  'gi',
);

export const serversNamedIn = (text: string): readonly string[] =>
  [...text.matchAll(SERVER_NUMBER)].map(([, number]) => `S${Number(number)}`);
export const withoutMentions = (text: string): string => text.replaceAll(MENTION, ' ');
const hasOtherWords = (text: string): boolean => /[\p{L}*]/u.test(text.replaceAll(KEYWORDS, ''));

export const isOnlyRole = (text: string): boolean =>
  containsKeyword(ROLE, text) && !hasOtherWords(text.replaceAll(AFFIRMING, ''));

/** Matches the roles that leave the answers as they are, with their usual abbreviations. */
const ORDINARY_ROLE = new RegExp(
  String.raw`${FOLLOWER}|\b(?:(?:pre-?)?candidate|[fc]|up|running|alive|online|ok)\b|候选[人者]|正常|运行中?|在线|存活`,
  'gi',
);
/** Matches what programs print around a role, as in `StateLeader` and `<Role.LEADER: 2>`. */
const AROUND_CONSTANT = /^<?(?:\w+(?:\.|::))+|^(?:state|role)_?|: \d>$/gi;

/** Returns the words that a table's cell adds to a label, or null if the cell has anything but roles. */
export function rolesInCell(cell: string): readonly string[] | null {
  const words = cell
    .replaceAll(AROUND_CONSTANT, '')
    .replace(/^l$/i, 'leader')
    .replace(CRASH_SYNONYM, 'crashed')
    .replace(/\b(?:dead|offline)\b|故障|离线/i, 'crashed')
    .replaceAll(ORDINARY_ROLE, '');
  if (/^[\s,/()]*$/.test(words)) return [];
  if (!isOnlyRole(words) || /[\d?]/.test(words)) return null;
  const roles = Object.entries({ leader: LEADER, crashed: CRASHED });
  return roles.flatMap(([role, pattern]) => (containsKeyword(pattern, words) ? role : []));
}

/** Matches the subject of a sentence about the labelled server itself. */
const OWN_SUBJECT = new RegExp(
  String.raw`^(?:(?:(?:this|that)(?: one| ${SERVER})?|it|here) is|i am|its the) (?:our )?|^[这此该它我][个台]?${SERVER}?就?[是为]`,
  'i',
);

/** True for a sentence that only gives its server a role, such as `this is the leader`. */
export const declaresRole = (remark: string): boolean =>
  isOnlyRole(remark.replace(OWN_SUBJECT, ''));

/** True for a remark that only names a role which no answer depends on. */
export const isOrdinaryRole = (remark: string): boolean =>
  matchesWholeText(`(?:${FOLLOWER}|candidate|候选[人者])`, remark);

/** True if a text gives a role, a failure or a term. */
export const mayChangeAnswers = (remark: string): boolean =>
  containsKeyword(String.raw`${FAILURE}|${LEADER}|leads|${TERM}[ :=]*\d+`, withoutMentions(remark));

/**
 * Returns a note for each remark in a label: that it was left out, as in `S1 (slow)`, or which role it gave, as
 * in `S1 (our leader)`. In `S1 (leader lost power)`, it is both. Throws for a remark that casts doubt on a role or gives other state, such as `(old leader)`.
 */
export function notesForLabel(log: Row): readonly ReaderNote[] {
  const words = log.label.replace(log.name, '');
  const states = (role: string): boolean => containsKeyword(role, withoutMentions(words));
  return words
    .split(/[(),]| - /)
    .filter(hasOtherWords)
    .flatMap((remark): ReaderNote[] => {
      const said = withoutMentions(remark);
      const others = said.replaceAll(KEYWORDS, ' ').trim();
      const isRoleOver =
        (states(ROLE) && containsKeyword(NO_LONGER, others)) ||
        (states(CRASHED) && containsKeyword(RECOVERED, others));
      const text = remark.trim();
      if (isOrdinaryRole(text)) return [];
      if (!isRoleOver && isOnlyRole(said)) return [];
      const isUnclear =
        containsKeyword(DOUBT, said) ||
        containsKeyword(FAILURE, others) ||
        NON_LOG_STATE_REGEX.test(others);
      if (isRoleOver || isUnclear) throw new LogParseError('unclear-label', log, text);
      const rest = declaresRole(text.replace(/^our /i, '')) ? [] : [noteSkipped(text)];
      if (containsKeyword(LEADER, said)) return [{ kind: 'read-as-leader', text }, ...rest];
      return containsKeyword(CRASHED, said) ? [{ kind: 'read-as-crashed', text }, ...rest] : rest;
    });
}
