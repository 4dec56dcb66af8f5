/* The names that people and programs give to a server's fields, as titles of columns or as keys. */
import { matchesWholeText, SERVER_KEYWORD_PATTERN } from './log-labels.js';

/** The titles of each kind of column. If a table has several of one kind, an earlier pattern wins. */
const TITLES = {
  name: [
    String.raw`${SERVER_KEYWORD_PATTERN}s?(?: ?(?:name|id|名称?|编号|[\\/].*))?`,
    'name|host|machine|member|名称|名字|主机|机器|成员',
    'id|me|编号',
    String.raw`#|no\.?|序号`,
  ],
  log: ['(?:raft )?log|日志', 'log (?:term|entry|entrie|content)|日志(?:条目|内容|任期)'],
  /** These titles can also stand above a count or a current term. */
  maybeLog: [String.raw`(?:log |日志 ?)\(.*`, 'entrie|条目', '(?:entry )?term|任期(?:序列)?'],
  term: ['cur(?:r|rent)? ?term|当前任期号?', 'term|任期号?'],
  role: ['role|角色|身份', 'state|status|状态'],
};
/** Matches a title about numbers other than entries and current terms, such as `Last index` or `Term (last entry)`. */
const OTHER_NUMBERS =
  /last|latest|commit|applied|votes|next|match(?!ing)|prev|index|length|count|size|priority|epoch|score|timeout|优先级|最[后新]|提交|索引|长度|数|^(?:#|no\.|序号)$/i;
const ABOUT_WORDS = /\?$|note|comment|remark|备注|说明|是否|能否/i;

/** Matches a word that does not end a title, as in `Last term` and `Up to date`. */
export const START_OF_TITLE = String.raw`\b(?:raft|current|last(?: log)?|latest|commit|next|match|voted|can|be|is|up|to)`;

/** Returns the columns of one kind. A title may be a plural, an identifier, or have a remark in brackets. */
export function findColumns(kind: keyof typeof TITLES, titles: readonly string[]): number[] {
  const plain = titles.map((title) =>
    title
      .replaceAll(/(?<=[a-z])(?=[A-Z])|[_-]/g, ' ')
      .replace(/ ?\p{Ps}.*\p{Pe}/u, (remark) => (OTHER_NUMBERS.test(remark) ? remark : ''))
      .replace(/(?: #|:)$/, ''),
  );
  const matches = TITLES[kind].map((pattern) =>
    plain.flatMap((title, i) => (matchesWholeText(`(?:${pattern})s?`, title) ? i : [])),
  );
  const columns = matches.find(({ length }) => length > 0) ?? [];
  const withoutRemark = columns.filter((i) => !/\p{Ps}/u.test(titles[i]!));
  return withoutRemark.length > 0 ? withoutRemark : columns;
}

export const isTitleOf = (kind: keyof typeof TITLES, title: string): boolean =>
  findColumns(kind, [title]).length > 0;
export const isKnownTitle = (title: string): boolean =>
  (['name', 'log', 'term', 'role'] as const).some((kind) => isTitleOf(kind, title));
export const isAboutWords = (title: string): boolean =>
  isTitleOf('role', title) || ABOUT_WORDS.test(title);
export const isAboutNumbers = (title: string): boolean =>
  isTitleOf('term', title) || (OTHER_NUMBERS.test(title) && !isAboutWords(title));
