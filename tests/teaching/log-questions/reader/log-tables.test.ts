import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, questionOf, summarizeReading, unreadTextsOf } from '../ask.js';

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
    ['Can be leader?', ['yes', 'yes', 'no']],
    ['Latest term', ['2', '1', '1']],
    ['Term (last entry)', ['2', '1', '1']],
    ['Note', ['was leader', 'crashed in term 2', '']],
    ['Could become', ['leader', 'leader', 'follower']],
    ['Committed log', ['1 1', '1 1', '1']],
    ['Term 1', ['2', '0', '0']],
    ['是否最新', ['是', '否', '否']],
  ])('is unread if it is called %j and has %j', (title, cells) => {
    const question = questionOf(tableWith(title, cells));
    expect(formatLogs(question)).toBe(LOGS);
    expect(unreadTextsOf(question)).toEqual(
      cells.flatMap((cell, i) => (cell ? `S${i + 1} ${title}: ${cell}` : [])),
    );
  });

  it.each([
    ['Status', ['up to date', 'behind', 'behind'], ['up to date', 'behind', 'behind']],
    ['Term', ['stale', '-', '-'], ['stale']],
    ['Role', ['leader', 'leader', 'follower'], ['leader', 'leader']],
    ['Role', ['leader?', 'follower', 'follower'], ['leader?']],
    ['Role', ['leader 2', 'follower', 'follower'], ['leader 2']],
  ])('called %j with %j has the unread cells %j', (title, cells, quoted) => {
    expect(questionOf(tableWith(title, cells))).toEqual({
      ...questionOf(LOGS),
      unread: quoted.map((text, server) => ({ text, server, column: title })),
    });
  });

  it.each([
    ['Type', ['L', 'F', 'F'], WITH_LEADER],
    ['Role', ['leader', 'learner', 'follower'], `${WITH_LEADER}; unread`],
    ['类型', ['领导者', '-', '宕机'], `${WITH_LEADER} | crashed: S3`],
    ['Terms (current)', ['3', '3', '2'], WITH_TERMS],
    ['Term', ['3', '', '-'], `${LOGS} | currentTerm: 3 - -`],
    ['Term', ['3', '?', 'n/a'], `${LOGS} | currentTerm: 3 - -`],
    ['Term', ['t12', 'term 12', '0'], `${LOGS} | currentTerm: 12 12 0`],
    ['Role', ['-', '-', '-'], LOGS],
    ['Note', ['-', '-', '-'], LOGS],
    ['State', ['StateLeader', 'Role.FOLLOWER', 'offline'], `${WITH_LEADER} | crashed: S3`],
    ['Role', ['leader (crashed)', 'candidate', 'up'], `${WITH_LEADER} | crashed: S1`],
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

it.each([
  ['two columns of logs', 'Server | Log | Log\nS1 | 1 1 | 1\nS2 | 1 | 1', 'given-twice in line 1'],
  [
    'a row without a name',
    'Server | Term | Log\nS1 | 3 | 1 1\n   | 3 | 1 1\nS3 | 2 | 1',
    'no-name in line 3',
  ],
  [
    'a bad entry after a cell of two lines',
    'Server,Notes,Log\nS1,"two\nlines",1 1\nS2,,1 ? 2',
    'not-a-term in line 4',
  ],
])('names the line of %s', (_, text, problem) => {
  expect(summarizeReading(text)).toBe(problem);
});

it.each([
  ['Role | State', ['leader | follower', 'follower | leader'], 'leader: S1', 'State'],
  ['Next | Role', ['leader | follower', 'follower | leader'], 'leader: S2', 'Next'],
  ['Term | Current term', ['1 | 4', '1 | 3'], 'currentTerm: 4 3 -', 'Term'],
  ['Term (old) | Term', ['1 | 4', '1 | 3'], 'currentTerm: 4 3 -', 'Term (old)'],
])(
  'reads the clearer of the columns %s, and asks about the other',
  (titles, cells, reading, other) => {
    const { unread = [], ...question } = questionOf(
      `Server | Log | ${titles}\nS1 | 1 | ${cells[0]}\nS2 | 1 | ${cells[1]}\nS3 | 1 | - | -`,
    );
    expect(question).toEqual(questionOf(`1 | 1 | 1 | ${reading}`));
    expect(new Set(unread.map(({ column }) => column))).toEqual(new Set([other]));
  },
);

it.each([
  [
    'takes no names from a column of votes',
    'Voted for | Log\nS3 | 1 1 2\nS2 | 1 1\nS1 | 1',
    `${LOGS}; unread`,
  ],
  [
    'reads a dash as an empty log',
    'Server Log Term\nS1 [1,1,2] 3\nS2 - 2\nS3 [] 2',
    '1 1 2 | - | - | currentTerm: 3 2 2',
  ],
  [
    'reads a leader’s only entry as its log',
    'Server | Log\nLeader | 2\nS2 | 2\nS3 | -',
    '2 | 2 | - | leader: S1',
  ],
  [
    'reads settings below a table',
    `${tableWith('Term', ['3', '3', '2'])}\nleader: S1`,
    `${WITH_TERMS} | leader: S1`,
  ],
  [
    'applies a leader’s term to all if no other is mentioned',
    'S1 (leader, term 3): 1 1 2\nS2: 1 1\nS3: 1',
    `${LOGS} | currentTerm: 3 | leader: S1`,
  ],
  [
    'keeps the terms of followers unknown if their cells are empty',
    tableWith('Term | Role', ['3 | leader', ' | ', ' | ']),
    `${LOGS} | currentTerm: 3 - - | leader: S1`,
  ],
  [
    'keeps an unknown term with its server when it sorts the rows',
    'Server | Log | Term\nS3 | 1 | -\nS1 | 1 1 2 | 3\nS2 | 1 1 | 2',
    `${LOGS} | currentTerm: 3 2 -`,
  ],
  ['reads brackets around one entry as a mark', 'S1: 1 1 [2]\nS2: 1 1\nS3: 1', LOGS],
  [
    'refuses such brackets if every log has them',
    'S1: 3 [2]\nS2: 3 [1]\nS3: 2 [1]',
    'number-beside-list in line 1',
  ],
])('%s', (_, text, reading) => {
  expect(summarizeReading(text)).toBe(reading);
});

it('says that it numbered the servers if their names cannot be used', () => {
  expect(summarizeReading('Server,Log\n(2) #7,1 1 2\n(1) #9,1 1\n(3) #8,1')).toBe(
    `${LOGS}; unread; named-by-order`,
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

  it('are not read as commands if a log has one entry', () => {
    expect(summarizeReading('S1 term=3 log=2,2\nS2 term=3 log=1\nS3 term=2 log=1')).toBe(
      '2 2 | 1 | 1 | currentTerm: 3 3 2',
    );
  });

  it('are unread if their key is unknown', () => {
    const text = 'S1 votedFor= log=[1] peers=[2,3] last-term=2 T=3\nS2 log=[]\nS3 log=[2]';
    expect(unreadTextsOf(questionOf(text))).toEqual([
      'S1 peers: [2,3]',
      'S1 last-term: 2',
      'S1 T: 3',
    ]);
  });

  it.each([
    'S1 term=3 log=[1]\nS2 term=3',
    'S1 term=3 log=[1]\nS2 term=3 term=4 log=[1]',
    'S1 term=3 log=[1]\nS2 term=3 log=[1] S3=[1]',
  ])('are refused if a log or a value would be lost, as in %j', (text) => {
    expect(summarizeReading(text)).toBe('not-a-log in line 2');
  });
});

describe('The smallest tables', () => {
  it('may have a single numbered column', () => {
    expect(parseLogs('Server | Term | 1\nS1 | 2 | 1\nS2 | 2 | 1\nS3 | 1 |')).toMatchObject({
      question: { logs: [[1], [1], []], currentTerms: [2, 2, 1] },
    });
  });

  it('may have an empty column of notes after single spaces, because notes are no numbers', () => {
    expect(parseLogs('Server Log Notes\nS1 1 1 2\nS2 1 1\nS3 1')).toEqual({
      question: questionOf(LOGS),
      notes: [],
    });
  });
});
