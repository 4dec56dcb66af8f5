import { expect, it } from 'vitest';
import {
  logParseNotePhrase,
  logProblemPhrase,
  possibilityPhrases,
} from '../../src/i18n/describe/log-answers.js';
import { enLogAnswers } from '../../src/i18n/en/log-answers.js';
import { formatPhrases } from '../../src/i18n/phrases.js';
import { zhLogAnswers } from '../../src/i18n/zh/log-answers.js';
import { LOG_QUESTION_LIMITS } from '../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, impossibleAnswer, questionOf } from '../teaching/log-questions/ask.js';

it.each([
  ['1 2 3\n1 2\n1', '“1 2 3” was read as a log', '1 2 3 | 1 2 | 1'],
  ['server,1,2\n1,1,2\n2,1,\n3,1,', 'read as the server’s number', '1 2 | 1 | 1'],
  ['index 1 2\n1 3\n2 3\n3', 'read as a term', '1 3 | 2 3 | 3'],
  ['(a) 1\n(b) 2\n(c) 1\nleader: S2', 'S2 the second', '1 | 2 | 1 | leader: S2'],
  ['[[1,1],[1,2],[1,2]]', 'a log with two entries', '1 1 | 1 2 | 1 2'],
  ['(1,1) (2,1) (3,4)', 'second number of each pair was read as the term', '1 1 4 | - | -'],
  ['4.1 4.2', 'first number of each pair was read as the term', '4 4 | - | -'],
  ['[1:a=4] [2:b=6] | [1:a=4]', 'The numbers were read as terms', '1 2 | 1 | -'],
  ['|1|1|2', 'adding an empty log', '- | 1 | 1 | 2'],
  [
    'S1 (our leader): 1 | S2: 1',
    '“our leader” was taken to be the leader',
    '1 | 1 | - | leader: S1',
  ],
  ['S1: 1 | S2 (goes down): 1', '“goes down” was taken to be down', '1 | 1 | - | crashed: S2'],
  ['S1: [_][1][2] | S2: [_][1] | S3: [_]', '“_”, which was skipped', '1 2 | 1 | -'],
  ['S1: [a][b] | S2: [a]', 'all were given term 1', '1 1 | 1 | -'],
  ['1 1 2\n1 2 3\n1', '“1 2 3” was read as a log', '1 1 2 | 1 2 3 | 1'],
  ['谁能当选？\n1 2\n1', '“谁能当选？” is not a log', '1 2 | 1 | -'],
  ['Node,Log,Port\nS1,1 2,81\nS2,1,82\nS3,1,83', 'left out: “Port”', '1 2 | 1 | 1'],
  ['7 8\nS1: 1 2\nS2: 1\nS3: 1', 'counts from 7 was read as indexes', '1 2 | 1 | 1'],
  ['S1,,1\nS2,,1\nS3,,2', 'each log starts at entry 1', '1 | 1 | 2'],
])('the note on %j says how the input was interpreted', (text, claim, logs) => {
  const parsed = parseLogs(text);
  const notes = 'notes' in parsed ? parsed.notes : [];
  expect(formatPhrases(enLogAnswers, notes.map(logParseNotePhrase))).toContain(claim);
  expect(formatLogs(questionOf(text))).toBe(logs);
});

it.each([
  ['index: 1 2 3\n1 2\n1', '1 2 | 1 | -'],
  ['index 1 2\n1: 3\n2: 3\n3:', '3 | 3 | -'],
])('following a note’s advice, as in %j, gives the other interpretation', (text, logs) => {
  expect(formatLogs(questionOf(text))).toBe(logs);
});

it.each([
  ['S1: 1 1 2 /* term 4 */', '“term 4” comes after the entries', '“term 4”写在了条目之后'],
  ['A=[1,1,2] B=[1,1] C=[1,3]', 'several lists', '多个列表'],
  ['{0: [1, 1], 1: [1, 1], 2: [1, 3]}', 'several lists', '多个列表'],
  ['[][]int{{1, 1, 2}, {1, 1}, {1, 3}}', 'has code', '含有代码'],
  ["logs = {'s1': [1, 1, 2], 's2': [1, 1], 's3': [1, 3]}", 'has code', '含有代码'],
  ['S1: 3.1 4.1', 'Which number in “3, 1”', '“3, 1”中哪个数字'],
  ['S1: 1(t1) 3(t1)', 'without a gap', '连续递增'],
  ['S1: [a][b] | S2: [a][x]', 'have no terms, and differ', '没有任期'],
  ['Node Log Term\nS1 1 2 3', 'which numbers in “S1 1 2 3”', '“S1 1 2 3”中哪些数字'],
  ['S1,"1,2",3', 'a number stands apart from the log', '写在日志之外'],
  ['Old leader: 1 2\nS2: 1', 'what “Old leader” says', '根据“Old leader”'],
  ['S1: 1 -> 1 -> 2', '“->” was not understood', '无法理解“->”'],
  ['| Server | currentTerm | State |\n| S1 | 4 | 1 1 2 |', 'The columns', '各列'],
])('the error for %j names its cause', (text, english, chinese) => {
  const parsed = parseLogs(text);
  const phrases =
    'problem' in parsed ? [logProblemPhrase(parsed.problem, LOG_QUESTION_LIMITS)] : [];
  expect(formatPhrases(enLogAnswers, phrases)).toContain(english);
  expect(formatPhrases(zhLogAnswers, phrases)).toContain(chinese);
});

it('the reason about commands names the entry whose commands differ', () => {
  const text = 'S3: 1(a) 4(b) 4(c)\nS1: 1(a) 4(b) 4(z)\nS2: 1(a)';
  const phrases = possibilityPhrases(questionOf(text), impossibleAnswer(text));
  expect(formatPhrases(enLogAnswers, phrases)).toContain('S3 and S1 both have entry 3 from term 4');
  expect(formatPhrases(zhLogAnswers, phrases)).toContain('S3 和 S1 都存有任期 4 的条目 3');
});

it.each([
  [
    'Node Log Term\nS1 1 2 3\nS2 1',
    'Put each log in brackets',
    ['Node Log Term\nS1 [1 2] 3\nS2 [1] -'],
  ],
  ['S1: [1,2] 3', 'Say what it is', ['S1 term=3 log=[1,2]', 'S1 任期=3 日志=[1,2]']],
  [
    'Old leader: 1 2\nS2: 1',
    'Change it to “leader”, “follower” or “crashed”',
    ['leader', 'follower', 'crashed', '领导者', '跟随者', '宕机'].map(
      (role) => `${role}: 1 2\nS2: 1\nS3: 1`,
    ),
  ],
  ['S1: [E1][E2] | S2: [E1]', 'terms are missing', ['S1: 1(E1) 2(E2) | S2: 1(E1)']],
  [
    'S1: 1 2 | S2 (kein Leader): 1 | S3: 1 2',
    'unclear whether “kein Leader” marks the current leader',
    ['(leader)', '(领导者)', ''].map((label) => `S1: 1 2 | S2 ${label}: 1 | S3: 1 2`),
  ],
])('the advice on %j leads to logs that can be read', (text, claim, corrections) => {
  const parsed = parseLogs(text);
  const phrases =
    'problem' in parsed ? [logProblemPhrase(parsed.problem, LOG_QUESTION_LIMITS)] : [];
  expect(formatPhrases(enLogAnswers, phrases)).toContain(claim);
  for (const corrected of corrections) expect(questionOf(corrected).logs[0]).toEqual([1, 2]);
});
