/* Detects lines that only draw something, point at an entry or give the commit index, such as `↑ committed`. */
import { mayChangeAnswers } from './log-roles.js';
import { TERM_SEQUENCE_REGEX, type Line } from './log-rows.js';
import { LEADER_KEYWORD_PATTERN, SERVER_KEYWORD_PATTERN } from './log-labels.js';

const ARROWS = '^ˆ∧↑↓⇑⇓⇧⇩⬆⬇▲▼△▽↖↗↘↙☝👆👇';
/** The characters around an arrow: empty cells, and the tail of `^---`. */
const FILLER = String.raw`\s,;|│─└┘~_\p{Variation_Selector}-`;
const POINTER = new RegExp(`^[${FILLER}]*(?:[\\${ARROWS}][${FILLER}]*)+(?<caption>.*)$`, 'u');
const BOX_LINE = /^[\s,;|]*[─-╿][\s─-╿]*(?:[\p{Ll}\p{Lo}]{2}[\p{L} ]*)?$/u;
/** Matches a line of symbols, except those for an empty, omitted or unreadable log. */
const SYMBOL_LINE = /^(?=.*(?![|<>])[\p{S}*#\\])[^\p{L}\d∅⋮⋯?\uFFFD]*$/u;
/** Matches a caption that can stand before an arrow or on a line of its own. Other words there may name a server. */
const COMMIT_CAPTION = /^[\s,;|]*(?:commit(?:ted|[ _]?index)?|(?:last ?)?applied)(?: *= *\d+)?/i;

/** True if the text after an arrow is neither a log nor a fact that the answers depend on. */
const isOnlyCaption = (text: string): boolean =>
  /^$|^[([#/ ]*(?:\p{L}{2}|\p{Script=Han})/u.test(text) &&
  !TERM_SEQUENCE_REGEX.test(text) &&
  !/[:,;|\t]\W*t?\d|\bt\d/i.test(text) &&
  !mayChangeAnswers(text);

function isPointer(text = ''): boolean {
  if (BOX_LINE.test(text)) return !mayChangeAnswers(text);
  const caption = POINTER.exec(text.replace(COMMIT_CAPTION, ''))?.groups?.['caption'];
  return caption !== undefined && isOnlyCaption(caption);
}

const isLoneCaption = (text: string): boolean =>
  COMMIT_CAPTION.test(text) && /^[\s,;|]*$/.test(text.replace(COMMIT_CAPTION, ''));

/** Returns the lines with a drawing, a pointer or the commit index, and the captions next to a pointer. */
export function findPointerLines(lines: readonly Line[]): readonly Line[] {
  const logs = lines.map(({ text }) => text).filter((text) => /\d/.test(text));
  const areBarsDrawn = logs.length > 1 && !logs.some((text) => text.includes('|'));
  // Among logs without names, a few symbols may stand for a log.
  const hasUnnamedLog = logs
    .slice(1)
    .some((text) => /^\W*t?\d+(?![.):] )/.test(text) && !/^\s*\p{Lo}/u.test(text));
  return lines.filter(
    ({ text }, i) =>
      isPointer(text) ||
      // Bars may separate logs, so such a line is checked once it is split into rows.
      (!/[|;]/.test(text) && givesOnlyCommitIndex({ text })) ||
      (areBarsDrawn && /^\s*\|[\s|]*$/.test(text)) ||
      (SYMBOL_LINE.test(text) && (!hasUnnamedLog || /\S{3}/u.test(text))) ||
      (isLoneCaption(text) && (isPointer(lines[i - 1]?.text) || isPointer(lines[i + 1]?.text))),
  );
}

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

export function givesOnlyCommitIndex({ text }: Pick<Line, 'text'>): boolean {
  if (!/commit|提交/i.test(text)) return false;
  const statement = text.replace(REMARK, (remark) =>
    mayChangeAnswers(remark) || LOG_IN_REMARK.test(remark) ? remark : '',
  );
  if (FURTHER_ROW.test(statement)) return false;
  return INDEX_WITH_VALUES.test(statement) || SHORT_FORM.test(statement);
}
