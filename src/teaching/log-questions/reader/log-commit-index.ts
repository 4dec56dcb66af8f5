/* Detects text that gives only the commit index, which the answers do not use. */
import { LEADER_KEYWORD_PATTERN, SERVER_KEYWORD_PATTERN } from './log-labels.js';
import { mayChangeAnswers } from './log-roles.js';
import type { Line } from './log-rows.js';

const SERVER = String.raw`(?:${SERVER_KEYWORD_PATTERN} ?\w|[a-z]\d?|${LEADER_KEYWORD_PATTERN})`;
const GAP = String.raw`[\s,;|:=()[\]{}]`;
const START = `^${GAP}*(?:the )?(?:${SERVER}s?[ ._的]{0,3})?`;
const INDEX = '(?:commit(?:ted)?[ _-]?(?:index(?:es)?|idx)|已?提交索引)';
/** Matches `commitIndex: 2`, and a value for each server, as in `commitIndex: S1=2, S2=1`. */
const INDEX_WITH_VALUES = new RegExp(
  String.raw`${START}${INDEX}(?=.*\d)(?:${GAP}|[\d为是-]|\b(?:is|of|on|last ?applied|${SERVER})\b)*$`,
  'i',
);
/** Matches `committed: 2`. Several numbers after that word could be entries. */
const SHORT_FORM = new RegExp(String.raw`${START}commit(?:ted)?${GAP}+\d+${GAP}*$`, 'i');
/** Matches words after a mark. If they are in brackets and have numbers, the brackets must end the line. */
const REMARK =
  /(?:\(|#|\/\/|<-|←) ?\p{L}{2}\D*$|(?<=\d[\s,]{0,40})(?=.*\p{L}{2})(?:\([^()]*\)\s*|(?:#|\/\/|<-|->|[←→–—]|--| - |because |since |因为).*)$/u;
/** Matches a log in what would be a remark, as in `(S3: 1)` and `- log 1 1 2`. */
const LOG_IN_REMARK = /(?:[:=[]|\d\s|log|日志)\s*t?\d/i;
/** Matches the start of another server's log, or a setting for the leader, after the commit index. */
const FURTHER_ROW = new RegExp(
  String.raw`${INDEX}(?:\W*\d.*:|.*${LEADER_KEYWORD_PATTERN}\W+[a-z])`,
  'i',
);

export function givesOnlyCommitIndex({ text }: Line): boolean {
  if (!/commit|提交/i.test(text)) return false;
  const statement = text.replace(REMARK, (remark) =>
    mayChangeAnswers(remark) || LOG_IN_REMARK.test(remark) ? remark : '',
  );
  if (FURTHER_ROW.test(statement)) return false;
  return INDEX_WITH_VALUES.test(statement) || SHORT_FORM.test(statement);
}
