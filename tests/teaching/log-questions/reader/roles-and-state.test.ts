import { expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, questionOf } from '../ask.js';

it.each(['missed leader heartbeat', '老leader', 'original leader, term 1'])(
  'asks for a plain label if only the guess from (%s) makes the logs impossible',
  (label) => {
    expect(parseLogs(`S1: 1 1 2\nS2 (${label}): 1\nS3: 1 1 2`)).toMatchObject({
      problem: { kind: 'unclear-leader', line: 2 },
    });
  },
);

it.each([
  ['a setting confirms it', 'S1: 1 2 | S2 (our leader): 1 | S3: 1 2 | leader: S2'],
  ['the logs are impossible anyway', 'S1: 2 1 | S2 (our leader): 1 | S3: 1'],
  ['a sentence states it', 'S1: 1 2 | S2 (this is the leader): 1 | S3: 1 2'],
])('keeps a guessed leader if %s', (_, text) => {
  expect(questionOf(text).leader).toBe(1);
});

it.each([
  ['(leader) 1 2 3\n1 2 3\n(crashed) 1 2', '1 2 3 | 1 2 3 | 1 2'],
  ['(leader) [1,2,3]\n[1,2,3]\n(follower) [1,2]', '1 2 3 | 1 2 3 | 1 2'],
  ['leader: 1 1 2\n1 2 3\nfollower: 1 1\n1 2', '1 1 2 | 1 1 | -'],
  ['Leader log: 1 1 2\nFollower log: 1 1\n1 2 3', '1 1 2 | 1 1 | -'],
  ['(leader) 1 2 2\n(follower) 1 2\n1 2', '1 2 2 | 1 2 | 1 2'],
])('tells logs without a role from indexes in %j', (text, logs) => {
  expect(formatLogs({ logs: questionOf(text).logs })).toBe(logs);
});

it.each([
  'commitIndex: 2',
  'commit index = 2 2 1',
  'S1 commit_index: 2',
  'committed: 2',
  'commitIndex: 2 (a majority has it)',
  'commitIndex: 2 <- on 2 of 3 servers',
])('asks about %j', (text) => {
  for (const separator of ['\n', ' | '])
    expect(parseLogs(['S1: 1 1', text, 'S2: 1 1', 'S3: 1'].join(separator))).toEqual({
      question: { logs: [[1, 1], [1, 1], [1]], unread: [{ text }] },
      notes: [],
    });
});

it('does not skip a leader that shares a line with the commit index', () => {
  expect(questionOf('S1: 1\nS2: 1\ncommitIndex: 1, leader: S2').leader).toBe(1);
});
