import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, questionOf, summarizeReading } from '../ask.js';

const LOGS = '1 1 2 | 1 1 | 1';
const WITH_TERMS = `${LOGS} | currentTerm: 3 3 2`;
const WITH_LEADER = `${LOGS} | leader: S1`;

/** Returns a table with one more column after the names and the logs. */
const tableWith = (title: string, cells: readonly string[]): string =>
  [
    `Server | Log | ${title}`,
    ...['1 1 2', '1 1', '1'].map((log, i) => `S${i + 1} | ${log} | ${cells[i]}`),
  ].join('\n');

describe('A column', () => {
  it.each([
    ['Status', ['up to date', 'behind', 'behind']],
    ['Can be leader?', ['yes', 'yes', 'no']],
    ['Latest term', ['2', '1', '1']],
    ['Term (last entry)', ['2', '1', '1']],
    ['Term', ['3', 'stale', '2']],
    ['Note', ['was leader', 'crashed in term 2', '']],
    ['Role', ['learner', 'leader', 'follower']],
    ['Could become', ['leader', 'leader', 'follower']],
    ['Committed log', ['1 1', '1 1', '1']],
    ['Term 1', ['2', '0', '0']],
    ['是否最新', ['是', '否', '否']],
  ])('is left out with a note if it is called %j and has %j', (title, cells) => {
    expect(parseLogs(tableWith(title, cells))).toEqual({
      question: questionOf(LOGS),
      notes: [{ kind: 'columns-skipped', columns: [title] }],
    });
  });

  it.each([
    ['Type', ['L', 'F', 'F'], WITH_LEADER],
    ['类型', ['领导者', '-', '宕机'], `${WITH_LEADER} | crashed: S3`],
    ['Terms (current)', ['3', '3', '2'], WITH_TERMS],
    ['Term', ['3', '', '-'], `${LOGS} | currentTerm: 3 - -`],
    ['Term', ['-', '-', '-'], LOGS],
  ])('is read if it is called %j and has %j', (title, cells, reading) => {
    expect(summarizeReading(tableWith(title, cells))).toBe(reading);
  });
});

it.each([
  ['Servers | Log\nS1 | 1 1 2\nS2 | 1 1\nS3 | 1', LOGS],
  ['Nodes,Logs\n1,1 1 2\n2,1 1\n3,1', LOGS],
  ['Server | Term | Log (terms)\nS1 | 3 | 1 1 2\nS2 | 3 | 1 1\nS3 | 2 | 1', WITH_TERMS],
  ['Server | Term | 1 | 2 | 3\nS1 | 3 | 1 | 1 | 2\nS2 | 3 | 1 | 1\nS3 | 2 | 1', WITH_TERMS],
  ['节点，任期，日志（任期）\nS1，3，1、1、2\nS2，3，1、1\nS3，2，1', WITH_TERMS],
  ['Server Log Term\nS1 [1,1,2] 3\nS2 [1,1] 3\nS3 [1] 2', WITH_TERMS],
  ['Server Log Term\nS1  1 1 2  3\nS2  1 1  3\nS3  1  2', WITH_TERMS],
  [
    'Server  Log    Term\nS1      1 1 2  3\nS2      1 1\nS3      1      2',
    `${LOGS} | currentTerm: 3 - 2`,
  ],
  ['Server Term Role Log\nS1 3 L 1 1 2\nS2 3 F 1 1\nS3 2 F 1', `${WITH_TERMS} | leader: S1`],
  ['Server,Log,Role\nS1,1,1,2,leader\nS2,1,1,follower\nS3,1,follower', WITH_LEADER],
  ['Server | Log\nS1, leader | 1 1 2\nS2, follower | 1 1\nS3, follower | 1', WITH_LEADER],
  ['Server | Log\nLeader Ann | 1 1 2\nFollower Bob | 1 1\nFollower Cy | 1', WITH_LEADER],
  ['Server,Term,1.0,2.0,3.0\nS1,3,1.0,1.0,2.0\nS2,3,1.0,1.0,\nS3,2,1.0,,', WITH_TERMS],
  ['Server\tQ & A\tLog\nS1\tyes\t1 1 2\nS2\tno\t1 1\nS3\tno\t1', LOGS],
  ['Server,Notes,Log\nS1,"two\nlines",1 1 2\nS2,,1 1\nS3,,1', LOGS],
  [',Values,Values\nServer,Term,Log\nS1,3,1 1 2\nS2,3,1 1\nS3,2,1', WITH_TERMS],
  ['Server Log Term\nS1 | 1 1 2 | 3\nS2 | 1 1 | 3\nS3 | 1 | 2', WITH_TERMS],
  ['Server | Term | Log\nS1 | 3 | 1 1 2\nS2 Candidate | 3 | 1 1\nS3 | 2 | 1', WITH_TERMS],
  ['Node,Term,Log\nnode-1,3,1 1 2\nnode-2,3,1 1\nnode-3,2,1', WITH_TERMS],
  ['Host,Term,Log\n10.0.0.1,3,1 1 2\n10.0.0.2,3,1 1\n10.0.0.3,2,1', WITH_TERMS],
  ['Server Log Diagram\nS1 1 1 2\nS2 1 1\nS3 1', LOGS],
  ['Log state\n1 1 2\n1 1\n1', LOGS],
])('reads the table %j', (text, reading) => {
  expect(formatLogs(questionOf(text))).toBe(reading);
});

it.each([
  'New leader',
  'Current leader',
  '新领导者',
  '现任领导人',
  'S1 - Leader',
  'S1 [leader]',
  'S1 (L)',
])('reads the row of %j as the leader’s log', (label) => {
  expect(formatLogs(questionOf(`${label}: 1 1 2\nS2: 1 1\nS3: 1`))).toBe(WITH_LEADER);
});

it.each([
  ['Server Log Term\nS1 1 1 2 3\nS2 1 1 3\nS3 1 1 2', 'unclear-entries in line 2'],
  ['服务器 任期 日志\nS1 3 1 1 2\nS2 3 1 1\nS3 2 1', 'unclear-entries in line 2'],
  ['Server Log commit\nS1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1', 'unclear-entries in line 2'],
  ['Server Log Priority\nS1 1 1 2 3\nS2 1 1 3\nS3 1 2', 'unclear-entries in line 2'],
  ['Server | Log | Term\nS1 1 1 2 3\nS2 1 1 3\nS3 1 2', 'unclear-entries in line 2'],
  ['Server  Log  Term\nS1  1 1 2  3\nS2  1 1 3\nS3  1  2', 'unclear-entries in line 3'],
  ['Server,Log,Term\nS1,1,2\nS2,1,1,3\nS3,1,2', 'unclear-entries in line 2'],
  ['Server,Role,,2,3\nS1,L,1,1,2\nS2,F,1,1,', 'unclear-entries in line 2'],
  ['Server Log Term\nS1 1,1,2,3\nS2 1,1,3', 'unclear-entries in line 2'],
  ['S1;"1;1;2";3\nS2;"1;1";3', 'number-beside-list in line 1'],
  ['S1,"1,1,2,3",3\nS2,"1,1,2",3\nS3,"1,1",2', 'number-beside-list in line 1'],
  ['S1: [1,1,2]\nS2: [1,1] 3 2\nS3: [1]', 'number-beside-list in line 2'],
  ['S1：3 【1，1，2】\nS2：3 【1，1】\nS3：2 【1】', 'number-beside-list in line 1'],
  ['S1 1,1,2 3\nS2 1,1 3\nS3 1 2', 'number-beside-list in line 1'],
  ['S1 term=3 log=[1,1,2] 3\nS2 term=3 log=[1,1] 2', 'number-beside-list in line 1'],
])('refuses %j, because its entries are uncertain', (text, problem) => {
  expect(summarizeReading(text)).toBe(problem);
});

it('says that it numbered the servers if their names cannot be used', () => {
  expect(summarizeReading('Server,Log\n(2) #7,1 1 2\n(1) #9,1 1\n(3) #8,1')).toBe(
    `${LOGS}; columns-skipped; named-by-order`,
  );
});

describe('Pairs of keys and values', () => {
  it.each([
    'S1 term=3 log=[1,1,2]\nS2 term=3 log=[1,1]\nS3 term=2 log=[1]',
    'S3: log=[1], term=2\nS2: term=3, log=[1, 1]\nS1: log=[1, 1, 2], term=3',
    'S1 term=3 log=1 1 2, S2 term=3 log=1 1, S3 term=2 log=1',
    'S1 term=3 [1,1,2]\nS2 term=3 [1,1]\nS3 term=2 [1]',
    'S1：任期=3，日志=[1,1,2]\nS2：任期=3，日志=[1,1]\nS3：任期=2，日志=[1]',
    '{"id":1,"term":3,"log":[1,1,2]}\n{"id":2,"term":3,"log":[1,1]}\n{"id":3,"term":2,"log":[1]}',
    '12:00:01 [S1] rf.currentTerm=3 rf.log=[1 1 2]\n12:00:01 [S2] rf.currentTerm=3 rf.log=[1 1]\n12:00:02 [S3] rf.currentTerm=2 rf.log=[1]',
  ])('are read in %j', (text) => {
    expect(summarizeReading(text)).toBe(WITH_TERMS);
  });

  it('are not taken for commands if a log has one entry', () => {
    expect(summarizeReading('S1 term=3 log=2\nS2 term=3 log=1\nS3 term=2 log=1')).toBe(
      '2 | 1 | 1 | currentTerm: 3 3 2',
    );
  });

  it('are left out with a note if their key is unknown', () => {
    expect(
      parseLogs('S1 votedFor= log=[1] peers=[2,3] last-term=1 T=3\nS2 log=[]\nS3 log=[2]'),
    ).toEqual({
      question: { logs: [[1], [], [2]] },
      notes: [{ kind: 'columns-skipped', columns: ['votedFor', 'peers', 'last-term', 'T'] }],
    });
  });

  it.each([
    'S1 term=3 log=[1]\nS2 term=3',
    'S1 term=3 log=[1]\nS2 term=3 term=4 log=[1]',
    'S1 term=3 log=[1]\nS2 term=3 log=[1] S3=[1]',
  ])('are refused if a log or a value would be lost, as in %j', (text) => {
    expect(summarizeReading(text)).toBe('not-a-log in line 2');
  });
});
