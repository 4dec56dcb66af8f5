import { expect, it } from 'vitest';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import { logProblemPhrase } from '../../src/i18n/describe/log-answers.js';
import { formatPhrase } from '../../src/i18n/phrases.js';
import {
  LOG_QUESTION_LIMITS,
  type LogInputProblem,
} from '../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../src/teaching/log-questions/reader/parse-logs.js';
import { questionOf, unreadTextsOf } from '../teaching/log-questions/ask.js';

/** A refused text, a part of the advice, and the edit that follows it. The first log is then 1 2. */
type Advice = readonly [text: string, advice: string, from: string | RegExp, to: string];

const ADVICE: Readonly<Record<LogInputProblem['kind'], Advice>> = {
  'no-logs': ['Quiz', 'Type the terms of each log', 'Quiz', '1 2'],
  'text-too-long': [
    `1 2\n${'Quiz\n'.repeat(200)}`,
    '4000 characters and 200 rows. Paste only the logs',
    /Quiz/g,
    '',
  ],
  'too-many-servers': ['1 2|1|1|1|1|1|1|1', 'the limit is 7', /\|1$/, ''],
  'too-many-entries': [`1 2${' 2'.repeat(19)}`, 'the limit is 20', /( 2){19}$/, ''],
  'index-too-high': ['index: 901 902\nS1: 1 2', 'Subtract the same number', '901 902', '900 901'],
  'no-log-column': ['Node,Last index\nS1,2\nS2,1', 'has no logs', /.*/s, 'S1: 1 2\nS2: 1'],
  'servers-as-columns': [
    'S1,S2,S3\n1,1,1\n2,,',
    'Give each server a row',
    /.*/s,
    'S1: 1 2\nS2: 1\nS3: 1',
  ],
  'not-a-term': ['S1: 1 two', 'as a whole number', 'two', '2'],
  'no-terms': [
    'S1: [a][b] | S2: [a][x]',
    'Give each its term',
    /.*/,
    'S1: 1(a) 2(b) | S2: 1(a) 3(x)',
  ],
  'terms-missing': [
    'S1: [E1][E2] | S2: [E1]',
    'Give each entry its term',
    /\[E(\d)\]/g,
    '$1(E$1) ',
  ],
  'unclear-term-row': [
    'term: 1 2\nS1: a b\nS2: a b',
    'remove it and give each entry its term',
    /.*/s,
    'S1: 1(a) 2(b)\nS2: 1(a) 2(b)',
  ],
  'unclear-leader': ['S1: 1 2 | S2 (our leader): 1 | S3: 1 2', 'write just “leader”', 'our ', ''],
  'not-a-log': ['The first has 1 2\nS2: 1', 'write it like the others', 'The first has', 'S1:'],
  hole: ['S1: _ 2\nS2: 1', 'Give a term for every entry', '_', '1'],
  pairs: ['S1: (1,1) (2,2)\nS2: 1 1', 'write only the terms', '(1,1) (2,2)', '1 2'],
  'pair-order': ['S1: (5,1) (6,2)', 'add “(index, term)”', /$/, ' | (index, term)'],
  'pair-indexes': ['S1: 1(t1) 3(t2)', 'without a gap', '3', '2'],
  'several-lists': ['A=[1,2] B=[1]', 'Give each server a line', /.*/, 'A: 1 2\nB: 1'],
  'after-terms': ['S1: 1 2 /* down */', 'before the colon', /.*/, 'S1 (down): 1 2'],
  'other-columns': ['Server,History\nS1,1 2\nS2,1', 'Remove the heading', /.*\n/, ''],
  'unclear-entries': ['Node Log Term\nS1 1 2 3', 'Put each log in brackets', '1 2', '[1 2]'],
  'number-beside-list': ['S1: [1,2] 3', 'Say what it is', /.*/, 'S1 term=3 log=[1,2]'],
  'unclear-label': ['S1 (partitioned): 1 2', 'or “crashed”', 'partitioned', 'crashed'],
  'no-name': ['S3: 1 2\n1\n1 1', 'Start every log with a name', '1\n1 1', 'S4: 1\nS5: 1 1'],
  'unknown-title': [
    'Process,Term,1,2\nP1,3,1,2\nP2,3,1,',
    'column of names “Server”',
    'Process',
    'Server',
  ],
  'log-as-number': ['S1 term=3 log=2\nS2 term=3 log=1', 'in brackets', /log=2/, 'log=[1,2]'],
  'bad-name': ['Ann\uE000: 1 2\nBo: 1', 'its own name', /.*/s, 'S1: 1 2\nS2: 1'],
  'given-twice': ['S1: 1 2\nS2: 1\nS2: 1', 'Give each name and setting once', /S2: 1$/, 'S3: 1'],
  'entries-as-objects': [
    'S1: [{term: 1, op: a}, {term: 2, op: b}]',
    'only their terms',
    /\[.*/,
    '1 2',
  ],
  'unclear-empty-log': ['A 1 2\nB 1\nC 1\ne', 'Write - for one', 'e', 'e: -'],
  'unclear-commands': ['S1: 1 x=1, 2\nS2: 1 x=1', 'Give every entry one command', ', 2', ', 2 x=2'],
  'bad-current-terms': [
    'index: 5 6\nS1: 1 2\ncurrentTerm: 0',
    'from 1 to 99',
    'Term: 0',
    'Term: 2',
  ],
  'unknown-server': ['n1: 1 2\nn2: 1\nleader: n7', 'Use a name as its row has it', 'n7', 'n1'],
  'two-leaders': ['S1 (leader): 1 2\nS2 (leader): 1', 'only one server', 'S2 (leader)', 'S2'],
};

function refusalOf(text: string): { readonly kind: string; readonly sentence: string } {
  const parsed = parseLogs(text);
  if ('question' in parsed) throw new Error(`${text} was read`);
  const sentence = formatPhrase(
    logAnswerWords.en,
    logProblemPhrase(parsed.problem, LOG_QUESTION_LIMITS),
  );
  return { kind: parsed.problem.kind, sentence };
}

it.each(Object.entries(ADVICE))('The advice for %s works', (kind, [text, advice, from, to]) => {
  const sentence: unknown = expect.stringContaining(advice);
  expect(refusalOf(text)).toEqual({ kind, sentence });
  const { logs, unread } = questionOf(text.replace(from, to));
  expect([logs[0], unread]).toEqual([[1, 2], undefined]);
});

it.each([
  '+----+\n| ENDPOINT | IS LEADER | RAFT TERM | RAFT INDEX |\n+----+\n| http://a:1 | false | 7 | 6652 |\n| http://b:1 | true | 7 | 6653 |',
  '127.0.0.1:2379, 8211f1d0f64f3269, 3.5.0, 25 kB, true, false, 2, 8, 8,',
  '[{"Endpoint":"127.0.0.1:2379","Status":{"raftIndex":8,"raftTerm":2}}]',
  'S1 lastIndex=5 lastTerm=3\nS2 lastIndex=4 lastTerm=3',
  'Node  State  Voter\nn1  leader  true\nn2  follower  false',
  '节点,最后索引,任期\nA,5,3\nB,4,3',
])('The status %j is refused because it has no logs', (text) => {
  expect(refusalOf(text).sentence).toMatch(/^This text has no logs/);
});

it('The advice for logs that start later works', () => {
  const text = 'S1: ... 3 4\nS2: ... 3\nS3: ... 3';
  const line = /a line such as “(.*?)”/.exec(refusalOf(text).sentence)?.[1];
  expect(questionOf(`${text.replaceAll('... ', '')}\n${line}`)).toEqual({
    logs: [[3, 4], [3], [3]],
    firstIndex: 10,
  });
});

it('does not advise renaming a title if another refusal would follow', () => {
  expect(refusalOf('Process,Term,1,2\nP1,3,1,?\nP2,3,1,').kind).toBe('other-columns');
});

it.each([
  ['S1: 1 2 lost power at 10:32', 'lost power at 10:32'],
  ['S1 [learner]: 1 2', 'learner'],
  ['S1: 1 2 (x)', 'powered off'],
])('The remark in %j is not lost by following the advice', (row, remark) => {
  expect(refusalOf(`${row}\nS2: 1 1`).sentence).toContain(
    'in words at the end of its row, after //',
  );
  expect(unreadTextsOf(questionOf(`S1: 1 2 // ${remark}\nS2: 1 1`))).toEqual([`S1 ${remark}`]);
});
