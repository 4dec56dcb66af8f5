/* Texts that a release read correctly. A new notation must not change their reading. */
import { expect, it } from 'vitest';
import { formatLogs, questionOf } from '../teaching/log-questions/ask.js';

const LOGS = 'S1: 1 1 2\nS2: 1 1\nS3: 1';
const TITLES = [
  '节点日志如下：',
  '服务器的日志：',
  '跟随者日志不一致',
  '领导者的日志最长',
  '跟随者日志',
  '副本日志',
  '跟随者日志：',
  '副本：',
  '副本：三个',
  '追随者：',
  '崩溃：之后',
  '任期号：见下表',
  '跟随者为空时怎么办',
  'Marks: 5 (2 each)',
  'Time: 10 min',
  'Figure 8(c)',
  'Figure 7: 5 servers',
];

const TEXTS_BY_READING = {
  '1 1 2 | 1 1 | 1': [
    ...TITLES.map((title) => `${title}\n${LOGS}`),
    ...[
      '（落后于领导人）',
      '（未崩溃）',
      '（即将崩溃）',
      '（崩溃后重启）',
      '（不能当选领导人）',
      ' (slow)',
      ' 日志',
    ].map((words) => LOGS.replace('S2', `S2${words}`)),
    ...['(与领导人一致)', '(2 entries short)', 'a bit behind'].map((remark) => `${LOGS} ${remark}`),
    ...['崩溃：无', '副本 3 的日志最新', 'Note: 2 is not committed'].map(
      (line) => `${LOGS}\n${line}`,
    ),
    `${LOGS} <- 1, committed`,
    '副本：1 1 2\n副本：1 1\n副本：1',
    '副本 1\nlog: a:T1 b:T1 c:T2\n副本 2\nlog: a:T1 b:T1\n副本 3\nlog: a:T1',
    'S1\nindex: 1 2 3\nterm: 1 1 2\nS2\nindex: 1 2\nterm: 1 1\nS3\nindex: 1\nterm: 1',
  ],
  '1 1 2 | 1 1 | 1 | leader: S1': [
    '领导者 1(x=1) 1(y=2) 2(x=3)\n跟随者 1(x=1) 1(y=2)\n跟随者 1(x=1)',
    '领导者 1:add 1:cmp 2:mov\n跟随者 1:add 1:cmp\n跟随者 1:add',
    '领导者 1\t1\t2\n跟随者 1\t1\n跟随者 1',
    '领导者\t1\t1\t2\n跟随者 1\t1\t1\n跟随者 2\t1',
    '领导人：1 1 2\n跟随者 1：1 1\n跟随者 2：1',
    ...[
      'the new leader',
      'leader, slow',
      'leader with the longest log',
      'changed to leader',
      '当前领导者',
      '新任领导者',
      'becomes leader',
      'our leader',
      'present leader',
      'moved to leader',
      'restarted, leader',
      'leader that can commit',
      '作为领导者',
    ].map((role) => LOGS.replace('S1', `S1 (${role})`)),
    LOGS.replace('S1', 'S1 leader*'),
    'Follower a (leader)\nindex: 1 2 3\nterm: 1 1 2\ncmd: add mov jmp\nFollower b\nindex: 1 2 3\nterm: 1 1\ncmd: add mov\nFollower c\nindex: 1 2 3\nterm: 1\ncmd: add',
  ],
  '1 1 2 | 1 1 | 1 | crashed: S1': ['永久宕机', 'goes down', 'crashed last night'].map((role) =>
    LOGS.replace('S1', `S1 (${role})`),
  ),
  '1 1 | 1 2 | 1': ['S1: 1 1\n1 2\nS3: 1'],
  '1 1 2 | 1 1 | 1 | leader: S1 | crashed: S3': [
    '领导者 1 1 2\n跟随者 1 1\n跟随者 1（宕机）',
    '领导者: 1 1 2\n跟随者 1: 1 1\n跟随者 2（已崩溃）: 1',
  ],
};

it.each(
  Object.entries(TEXTS_BY_READING).flatMap(([logs, texts]) =>
    texts.map((text) => ({ text, logs })),
  ),
)('still reads $text', ({ text, logs }) => {
  expect(formatLogs(questionOf(text))).toBe(logs);
});
