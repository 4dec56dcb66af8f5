/* Writes known logs in the notations of docs/reference/log-formats.md, with the words and marks that people add. */
import * as fc from 'fast-check';
import type {
  LogParseNote,
  LogQuestion,
  ParsedLogs,
} from '../../../../src/teaching/log-questions/log-question.js';

const oneOf = (choices: string) => fc.constantFrom(...choices.split('¦'));
const sometimes = (choices: string, usual = '') =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 3 }, { arbitrary: oneOf(choices), weight: 1 });

/** None of these gives its server a role. */
const REMARKS =
  'slow¦longest log¦behind the leader¦same as the leader¦next to leader¦not leader¦never crashed¦not down¦will be leader¦slowed down¦leader unknown¦较慢¦最长¦落后于领导人¦落后于领导者¦与领导人一致¦和领导者相同¦未崩溃¦未宕机¦没有宕机¦不是领导人¦非领导者¦不能当选领导人¦崩溃后重启';

/** In a form, # is a server's number and @ its letter. %T, %I and %C are an entry's term, index and command. */
const styles = fc.record({
  logs: fc
    .array(
      fc
        .array(fc.integer({ min: 1, max: 4 }), { maxLength: 4 })
        .map((log) => log.toSorted((a, b) => a - b)),
      { minLength: 3, maxLength: 5 },
    )
    .filter((logs) => logs.filter((log) => log.length > 1).length > 1),
  name: oneOf(
    'S#¦S#¦S #¦Server #¦(@)¦#.¦node-#¦Follower #¦Follower @¦follower¦节点#¦服务器 #¦副本 #¦跟随者#¦跟随者 #¦跟随者¦S# 日志¦',
  ),
  entry: fc.oneof(
    fc.constant('%T'),
    oneOf(
      't%T¦[%T]¦%T x←%I¦%T x=%I¦%T %C¦%T(%C)¦%T(x=%I)¦%T[%C]¦%T:%C¦[%T:%C]¦{%T:%C}¦<%T, %C>¦【%T：%C】¦「%T:%C」¦[%T:a=%I]¦(%T, %C)¦%C(term=%T)¦e%I(T%T)¦%C[term %T]¦%C:T%T¦%C@t%T¦(%C, term %T)¦(%I,%T)¦<%T, %I, %C>¦%I.%T¦%I:%T¦%I(t%T)',
    ),
  ),
  // The text before the name, after it, between the entries and after them
  row: oneOf(
    '~: ~ ~¦~: ~ ~¦~: ~, ~¦~ ~ ~¦~ ~\t~¦~：~，~¦~\t~\t~¦~,~,~¦~;~;~¦| ~ | ~ | ~ |¦- ~: ~ ~¦~ = [~, ~]¦~:\n~ ~¦~\nlog: ~ ~¦~\n日志：~ ~¦~\nindex: 1 2 3 4\nterm: ~ ~',
  ),
  whole: sometimes('one line¦JSON¦digits¦indexes¦commands'),
  role: fc.oneof(
    fc.constant(''),
    oneOf(
      'leader¦Leader¦领导者¦领导人¦leader, term 5¦current leader¦现任领导者¦crashed¦down¦宕机¦已崩溃',
    ),
  ),
  rolePlace: oneOf('label¦end¦line¦setting¦name'),
  title: sometimes(
    'Logs:¦Figure 7¦Leader election¦Server logs¦# notes¦Who can be elected?¦第3题¦日志：¦节点日志如下：¦服务器的日志：¦跟随者日志不一致¦领导者的日志最长¦领导人选举¦副本日志¦崩溃恢复¦崩溃：之后¦Marks: 5 (2 each)¦谁能当选？',
  ),
  remark: sometimes(REMARKS),
  remarkForm: oneOf('label¦label¦line¦ (%)¦（%）¦ <- %¦ # %¦ %¦ ✗ %¦ [%]'),
  mark: sometimes(' ✓¦ ✗¦ ✅¦ ⚠️¦ ★', ''),
  drawing: sometimes('│¦  │ │¦^¦↑ committed¦─────¦┼──┼¦~~~¦▼¦---'),
});
type Style = typeof styles extends fc.Arbitrary<infer Value> ? Value : never;

const COMMANDS = ['add', 'mov', 'jmp', 'cmp'];

function writeRow(style: Style, log: readonly number[], server: number): string {
  const [before, after, between, end] = style.row.split('~');
  const entries = log.map((term, i) =>
    style.entry
      .replace('%T', `${term}`)
      .replace('%I', `${i + 1}`)
      .replace('%C', COMMANDS[i]!),
  );
  let name = style.name.replace('#', `${server + 1}`).replace('@', 'abcde'.charAt(server));
  let rest = entries.join(style.whole === 'digits' && style.entry === '%T' ? '' : between) || '-';
  if (name !== '') rest = `${after}${rest}${end}`;
  function add(words: string, place: string): void {
    if (words === '' || place === 'setting') return;
    if (place.includes('%')) rest += place.replace('%', words);
    else if (place === 'end' || name === '') rest += ` (${words})`;
    else if (place === 'name' && !words.includes(' ') && log.length > 1 && isLeader(words))
      name = words;
    else name += `${place === 'line' && after?.startsWith('\n') ? '\n' : ' '}(${words})`;
  }
  if (server === 0) add(style.role, style.rolePlace);
  if (server === 1) add(style.remark, style.remarkForm);
  if (server === 2) rest += style.mark;
  if (style.whole === 'commands' && style.entry === '%T' && log.length > 0)
    rest += `\ncmd: ${COMMANDS.slice(0, log.length).join(' ')}`;
  return name === '' ? rest : `${before}${name}${rest}`;
}

const isLeader = (role: string): boolean => /leader|领导/i.test(role);

function write(style: Style): WrittenLogs {
  const { logs, whole, role } = style;
  const rows = logs.map((log, server) => writeRow(style, log, server));
  const isOneLine = whole === 'one line' && !/[\n|;]/.test(style.row);
  const table = isOneLine ? [rows.join(' | ')] : rows.toSpliced(1, 0, style.drawing);
  const hasSetting = role !== '' && (style.rolePlace === 'setting' || whole === 'JSON');
  const lines = [
    style.title,
    whole === 'indexes' ? 'index: 1 2 3 4' : '',
    ...(whole === 'JSON' ? [JSON.stringify(logs)] : table),
    hasSetting ? role.replace(/, |$/, ': S1\n') : '',
  ];
  return {
    text: lines.filter(Boolean).join('\n'),
    otherReading: notesForOtherReading(style),
    question: {
      logs,
      ...(role !== '' && (isLeader(role) ? { leader: 0 } : { crashed: [0] })),
      ...(role.includes('term') && { currentTerms: 5 }),
    },
  };
}

interface WrittenLogs {
  readonly text: string;
  readonly question: LogQuestion;
  /** If the text has a second meaning, the notes that say that it was chosen. */
  readonly otherReading: readonly LogParseNote['kind'][];
}

/** An unnamed first row 1 2 3 4 may be indexes, `[23]` may be one term, and the 2 of `跟随者 2 1` may be a term. */
function notesForOtherReading({ name, row, logs, whole }: Style): LogParseNote['kind'][] {
  const kinds: LogParseNote['kind'][] = [];
  if (name === '' && String(logs[0]) === '1,2,3,4') kinds.push('header-skipped');
  if (whole === 'digits' && /[[|]/.test(row)) kinds.push('read-as-one-term');
  if (name.endsWith(' #') && row.startsWith('~ ~')) kinds.push('first-column-as-terms');
  return kinds;
}

export const writeLogs = async (numRuns: number, seed: number): Promise<readonly WrittenLogs[]> =>
  (await fc.sample(fc.noBias(styles), { numRuns, seed })).map(write);

const meaningOf = ({
  logs,
  leader,
  crashed,
  currentTerms,
  differentCommands,
}: LogQuestion): string =>
  JSON.stringify({ logs, leader, crashed, currentTerms, differentCommands });

export function judgeReading(
  parsed: ParsedLogs,
  { question, otherReading }: WrittenLogs,
): 'read' | 'noted' | 'asked' | 'refused' | 'misread' {
  if ('problem' in parsed) return 'refused';
  if (meaningOf(parsed.question) === meaningOf(question)) return 'read';
  const hasSameLogs = parsed.question.logs.join('|') === question.logs.join('|');
  if (hasSameLogs && parsed.question.unread) return 'asked';
  return parsed.notes.some(({ kind }) => otherReading.includes(kind)) ? 'noted' : 'misread';
}
