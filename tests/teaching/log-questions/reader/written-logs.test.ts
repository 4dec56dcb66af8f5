import { expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { questionOf, summarizeReading as read } from '../ask.js';
import { judgeReading, writeLogs } from './written-logs.js';

it.each(Array.from({ length: 10 }, (_, i) => i + 1))(
  'reads written logs as they were meant, or refuses them (seed %i)',
  { tags: 'slow' },
  async (seed) => {
    const results = (await writeLogs(40, seed)).map((written) => ({
      text: written.text,
      result: judgeReading(parseLogs(written.text), written),
    }));
    expect(results.filter(({ result }) => result === 'misread')).toEqual([]);
    expect(results.filter(({ result }) => result === 'read').length).toBeGreaterThan(20);
  },
);

it.each([
  [
    'Server 1\n(leader)\nlog: 1 1\nServer 2\nlog: 1\nServer 3\ndown\nlog: 1',
    '1 1 | 1 | 1 | leader: S1 | crashed: S3',
  ],
  ['Logs:\nS1\nlog: 1 1\nS2\nlog: 1\nS3\nlog: 1', '1 1 | 1 | 1; line-skipped'],
  ['S1: 1 1\nS2 (behind the leader): 1\nS3（未宕机）: 1', '1 1 | 1 | 1; unread'],
  ['S1: 1 2 2\nS2: 1 2 ✓\nS3: 1 ✗ behind', '1 2 2 | 1 2 | 1; unread'],
  ['S1: 1 1\n │ │\nS2: 1\n | |\nS3: 1', '1 1 | 1 | 1; line-skipped; line-skipped'],
  ['S1: [1 add] [1 mov] [2 jmp]\nS2: [1 add] (slow)\nS3: -', '1 1 2 | 1 | -; unread'],
  [',1,2\n,1,1\n,1,\n,1,3', '1 2 | 1 1 | 1 | 1 3; unread; header-kept'],
  ['S1: [1 2]\nS2: [23]\nS3: [1]', '1 2 | 23, | 1; read-as-one-term'],
  ['现任领导者\n日志：1 1\n节点 2\n日志：1\n节点 3\n日志：1', '1 1 | 1 | 1; unread'],
  [
    'Leader: [1] [1] [2]\n 1 2 3\nFollower: [1]\n 1',
    '1 1 2 | 1 | - | leader: S1; header-skipped; completed',
  ],
  [
    'Leader: 1 1\nFollower: 1 2\nFollower: 1\n[1] [2]',
    '1 1 | 1 2 | 1 | leader: S1; header-skipped',
  ],
  ['[1] [1]\n1 2\n[1] [3]\n1 2\n[1]\n1', '1 1 | 1 3 | 1; header-skipped'],
  ['S1: 1 1\nindex: 1 2\nS2: 1\nindex: 1\nS3: -', '1 1 | 1 | -; header-skipped'],
  ['S1: 1 1\nindex: 1 2\nS2: 1\nindex: 2', 'other-columns in line 4'],
  ['index: 0 1 2\nS1: 0 1 3\nS2: 0 1\nS3: 0', '1 3 | 1 | -; placeholder-skipped; header-skipped'],
  ['index: 1 2 3\nS1: _ 1 1\nS2: _ 1', 'hole in line 2'],
  ['S1: 0 1 1 | S2: 1 1', 'not-a-term in line 1'],
  ['S1: 1 1 (committed) 2 | S2: 1 1 | S3: 1', '1 1 2 | 1 1 | 1; unread'],
  ['S1: 1 (missing) 2 | S2: 1 1 | S3: 1', 'unclear-commands in line 1'],
  ['S1: 1 (add) 2 | S2: 1 (mov) 2 | S3: 1', '1 2 | 1 2 | 1; unread'],
  ['S1: 1 1\nS2: 1 2 (X != B)\nS3: 1', '1 1 | 1 2 | 1; unread'],
  ['S1: 1 1\nS2 (X != B): 1 2\nS3: 1\n(X≠B)', '1 1 | 1 2 | 1; unread'],
  ['崩溃：第二台\nS1: 1 1\nS2: 1\nS3: 1', 'unknown-server in line 1'],
  ['1:add 1:cmp [behind]\n1:add 1:cmp\n-', 'unclear-commands in line 2'],
])('reads %j as %s', (text, expected) => {
  expect(read(text)).toBe(expected);
});

it.each([
  ['S1: 1 x=3, 1 y=1, 3 jmp', ['x=3', 'y=1', 'jmp']],
  ['S1: [1:add] [1:mov]', ['add', 'mov']],
  ['S1: 「1:a[0]」「1:x->3」', ['a[0]', 'x->3']],
])('keeps the commands of %j', (text, commands) => {
  expect(questionOf(text).commands?.[0]).toEqual(commands);
});

it.each([
  'S2（will be leader）：1',
  'S2 (stepped down): 1',
  'S2 (leader unknown): 1',
  'S2 (isolated leader): 1',
  'S2（曾是领导者）：1',
  'S2: 1 [1:mov]',
  'S2: 1 ✗ 2',
  'S2: 1 <- slow S4: 1 1',
  'Ann: 1(add) 1',
  '(follower)',
  '⋮',
  'S2: 1 ✓ then 2',
  `S2: 1 (${'follower '.repeat(32)}3`,
  `S2: 1 ${'写入 '.repeat(32)}3`,
])('refuses the line %j, and quotes it as typed', (typed) => {
  const parsed = parseLogs(`S1: 1 1\n${typed}\nS3: 1`);
  const { line = 0, text = '' } = 'problem' in parsed ? parsed.problem : {};
  expect(line).toBe(2);
  expect(typed).toContain(text);
});
