/*
 * The short lists of titles and columns that cannot change an answer. They list what is harmless, and not what is
 * dangerous: a word that is missing here costs the user a click, but a missing word for a crash would cost a wrong answer.
 */
import type { TermLog } from '../log-question.js';
import { CRASHED_KEYWORD_PATTERN, matchesWholeText } from './log-labels.js';
import { mayChangeAnswers } from './log-roles.js';

const MAX_TITLE_LENGTH = 80;

/** Words that a number or a letter may follow, as in `Figure 8(c)`. Any other number could be an index or a server. */
const CAPTION =
  'fig(?:ure)?|table|question|q|problem(?: set)?|tutorial|worksheet|handout|exercise|example|quiz|exam|midterm|final|test|homework|hw|assignment|lab|task|part|case|scenario|lecture|slide|page|week|chapter|section|sheet|marks|points|spring|summer|fall|autumn|winter|cs|mit';
const CAPTION_ZH = '问题|[习例试]题|思考题|[图表例题]|练习|作业|测验|实验|示例|场景|案例';
const NUMBER = String.raw`\d+(?:[.-]\d+)*[a-z]?`;
const CAPTION_WITH_NUMBER = new RegExp(
  String.raw`(?:\b(?:${CAPTION})|${CAPTION_ZH})[ .:#]*(?:${NUMBER}|[a-z一二三四五六七八九十])(?![a-z])|第 ?[\d一二三四五六七八九十]+ ?[题周章节讲页次]|\b20\d\d(?:[-/]\d\d?){0,2}\b|\d+ ?(?:marks|points|min(?:utes)?|分钟?)(?![a-z])|^\W*[a-z][).]|\([a-z]\)`,
  'gi',
);
const TITLE_WORDS = new RegExp(
  String.raw`\b(?:leader election|terms only|(?:${CAPTION}|raft|consensus|distributed|system|paper|course|class|practice|sample|mock|study|initial|review|report|export|data|title|name|source|see|answer|solution|note|time|log|entry|entrie|term|number|value|command|index|indexe|server|node|replica|peer|cluster|state|status|diagram|overview|summary|comparison|replication|election|content|list|pair|triple|format|current|now|following|follow|below|above|shown|written|given|consider|oldest first|here|these|this|each|my|our|the|a|an|of|in|for|from|per|by|and|as|is|are)s?)\b|领导[者人]选举|${CAPTION_ZH}|日志|条目|任期号?|索引|命令|序列|内容|节点|服务器|副本|集群|状态|当前|如下|所示|下[面列]|以下|这些|复制|选举|对比|一览|数据|报告|笔记|答案|来源|格式|课堂|课后|期[中末]|考试|复习|论文|算法|分布式|系统|[各每][个台]?|[的中是为]`,
  'gi',
);
/** Matches a question that only asks. `S1 is the leader?` states something. */
const QUESTION =
  /(?:^|[:.] *)(?:who|which|what|can|could|is|are)\b[^.:]*\?$|(?:谁|哪|吗|能否|是否)[^,.。]*\?$/i;
const QUESTION_WORDS =
  /\b(?:who|which|what|why|can|could|will|be|become|win|wins|elected|leader|next|safe|committed|lost|occur|possible|ones?|[sn]\d)\b|领导[者人]|下一?[任次]|可[以能]|能否|是否|当选|成为|赢得|安全|已?提交|丢失|出现|为什么|哪[些个台]|[谁能会被吗]/gi;
const COUNTS = ['', '', '', 'three|三', 'four|四', 'five|五', 'six|六', 'seven|七'];

/**
 * True for a short title that says nothing about the servers, such as `Quiz 2` or `Who can be elected?`, and for a
 * drawn line. It may give the number of `servers` that have a log.
 */
export function isHarmlessTitle(title: string, servers = 0): boolean {
  const text = title.normalize('NFKC').replace(/[\s,;|]+$/, '');
  if (/^[\s─-╿|~=_+#*,;-]*$/.test(text)) return true;
  const count = new RegExp(
    String.raw`(?<![a-z\d]|term ?|任期 ?)(?:${servers}|${COUNTS[servers] || servers})[ -]?(?=servers?|nodes?|replicas?|logs|[台个份])[台个份]?`,
    'gi',
  );
  const rest = text.replaceAll(CAPTION_WITH_NUMBER, ' ').replaceAll(count, ' ');
  const said = QUESTION.test(text) ? rest.replaceAll(QUESTION_WORDS, ' ') : rest;
  const unknown = said.replaceAll(TITLE_WORDS, ' ');
  return text.length <= MAX_TITLE_LENGTH && !/[\p{L}\p{N}\p{So}←-⇿^]/u.test(unknown);
}

/** True for `crashed: none`. */
export const deniesCrashes = (line: string): boolean =>
  matchesWholeText(`${CRASHED_KEYWORD_PATTERN} *[:=] *(?:none|无)`, line.normalize('NFKC'));

type CellTest = (cell: string, log: TermLog, firstIndex: number) => boolean;

/** The titles of the columns that need no question, each with a test for its cells. */
const HARMLESS_COLUMNS: readonly (readonly [title: RegExp, isHarmless: CellTest])[] = [
  [
    /^(?:#|no\.?|nr\.?|row(?: number| #)?|序号|行号?|编号|port|端口)$/,
    (cell) => /^\d+\.?0*$/.test(cell),
  ],
  [
    /^(?:(?:ip |peer |client )?(?:addr(?:ess)?|url)s?|ip|endpoint|host:port|(?:node |server |member )?id|(?:ip ?)?地址)$/,
    (cell) => /^(?=.*[\d.:])[\w.:/[\]-]+$/.test(cell),
  ],
  [
    /^(?:name|host(?: ?name)?|region|city|(?:availability )?zone|az|rack|site|location|data ?cent(?:er|re)|dc|名称|主机名?|机房|数据中心|城市|机架|区域|地区|地域|可用区|位置)$/,
    (cell) => /^[\p{L}\d._-]+(?: [\p{Lu}\d][\p{L}\d]*)?$/u.test(cell) && !mayChangeAnswers(cell),
  ],
  // These only repeat the log, if they agree with it.
  [
    /^(?:last(?: log)? index|最后(?:日志)?的?索引)$/,
    (cell, log, firstIndex) => Number(cell) === firstIndex + log.length - 1,
  ],
  [/^(?:(?:log )?len(?:gth)?|(?:日志)?长度)$/, (cell, log) => Number(cell) === log.length],
  [
    /^(?:last(?: log)? term|最后(?:日志)?的?任期)$/,
    (cell, log) => Number(cell) === (log.at(-1) ?? 0),
  ],
];

/** True if a cell in the row of this log cannot change an answer, as an address cannot. */
export function isHarmlessCell(column: string, ...[cell, ...row]: Parameters<CellTest>): boolean {
  const title = column.replaceAll(/(?<=[a-z])(?=[A-Z])|[_-]/g, ' ').toLowerCase();
  return HARMLESS_COLUMNS.some(
    ([form, isHarmless]) => form.test(title) && isHarmless(cell, ...row),
  );
}
