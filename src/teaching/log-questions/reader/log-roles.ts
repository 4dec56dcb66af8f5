/* Tells words that state a role from words that only mention or deny one. */
import {
  containsKeyword,
  CRASHED_KEYWORD_PATTERN as CRASHED,
  FOLLOWER_KEYWORD_PATTERN as FOLLOWER,
  LEADER_KEYWORD_PATTERN as LEADER,
  SERVER_KEYWORD_PATTERN as SERVER,
  TERM_KEYWORD_PATTERN as TERM,
} from './log-labels.js';
import type { LogParseNote } from '../log-question.js';
import { LogParseError, noteSkipped, type Row } from './log-rows.js';

export const FAILURE = `${CRASHED}|crashes|fail(?:s|ed)|dead|offline|partitioned|isolated|故障`;
export const NON_LOG_STATE_REGEX =
  /commit ?index|current ?term|applied|voted|(?:next|match|last)\w*index|^(?:commit|total|sum\b)/i;
const ROLE = `${LEADER}|${CRASHED}`;
const NO_LONGER =
  'old|former|previous|ex|deposed|stale|was|not|no|restarted|recovered|旧|前任|[已后](?:重启|恢复)';
/** Words for taking a role, as in `changed to leader`. */
const BECOMING = String.raw`(?:promot|chang|switch|convert|transition|elect|upgrad|turn)\w{0,3} to|role of`;
const BECOMING_ZH = '当选|[成变选]为|变成|担任|当上';
const RELATION = String.raw`\b(?:by|from|with|than|to|of|behind|like|matches|follows|same (?:log )?as)(?<!\b(?:${BECOMING})) (?:the )?(?:new )?|(?:[与和比被于同跟随从向由给自了]|落后|领先|等待|不如)(?<![为成选当任上]了)新? ?`;
const DENIAL = String.raw`\b(?:not|never|non)[ -](?:the |a |yet )?|(?:未曾?|没有?|不[是会]?|[不未]可?能|非|无法?|即?将[要会]?)(?:${BECOMING_ZH}|发生)? ?`;
const MENTION = new RegExp(
  String.raw`(?:${RELATION})${LEADER}|(?:${DENIAL})(?:${LEADER}|${FAILURE})|leaders\b|slow\w* down|${LEADER}的(?!日志|任期|当前)|${CRASHED}(?=之?前|后已?(?:重启|恢复))|from term \d+`,
  'gi',
);
/** The words of a label that the answers use. */
const KEYWORDS = new RegExp(
  `${ROLE}|${FOLLOWER}|(?:(?:for|of|in) )?${TERM}|log|日志|的|empty|none|空`,
  'gi',
);
/** Words that leave a role true, as in `the new leader` and `down for repairs`. Any other word makes it unclear. */
const AFFIRMING = new RegExp(
  String.raw`(?<=${ROLE}) (?:with|for|since|after|at|during|while) .*|\b(?:the|a|is|has|as|and|now|just|still|again|went|shut|(?<=crashed )(?:earlier|yesterday|today)|${BECOMING}|of|became|elected|machine|host|process|act(?:ive|ing)|raft|cluster|role|stat(?:e|us)|slow|temporarily|(?:new|current|recent|permanent|sudden|unexpected)(?:ly)?)\b|${SERVER}|[当目]前|现在|[现新本][任届轮]|${BECOMING_ZH}|发生|突然|意外|机器|选出|暂时|已经|角色|状态|[新是成为刚了中]`,
  'gi',
);

export const withoutMentions = (text: string): string => text.replaceAll(MENTION, ' ');
const hasOtherWords = (text: string): boolean => /[\p{L}*]/u.test(text.replaceAll(KEYWORDS, ''));

export const isOnlyRole = (text: string): boolean =>
  containsKeyword(ROLE, text) && !hasOtherWords(text.replaceAll(AFFIRMING, ''));

/** True if a remark gives a role, a failure or a term, and therefore must not be skipped. */
export const mayChangeAnswers = (remark: string): boolean =>
  containsKeyword(String.raw`${FAILURE}|${LEADER}|leads|${TERM}[ :=]*\d+`, withoutMentions(remark));

/** Returns a note for each remark in a label, as in `S1 (slow)`. Throws for one that may matter, such as `(old leader)`. */
export function notesForIgnoredRemarks(log: Row): readonly LogParseNote[] {
  const words = log.label.replace(log.name, '');
  const hasRole = containsKeyword(ROLE, withoutMentions(words));
  return words
    .split(/[(),]| - /)
    .filter(hasOtherWords)
    .flatMap((remark) => {
      const said = withoutMentions(remark);
      const isAboutRole = containsKeyword(ROLE, said);
      const isUnclear = isAboutRole
        ? !isOnlyRole(said)
        : containsKeyword(FAILURE, said) ||
          NON_LOG_STATE_REGEX.test(said.replaceAll(KEYWORDS, '').trim());
      if (isUnclear || (hasRole && containsKeyword(NO_LONGER, said.replaceAll(KEYWORDS, ' '))))
        throw new LogParseError('not-a-log', log);
      return isAboutRole ? [] : noteSkipped(remark.trim());
    });
}
