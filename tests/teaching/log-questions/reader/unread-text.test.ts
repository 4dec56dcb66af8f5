import { describe, expect, it } from 'vitest';
import { formatLogs, questionOf, summarizeReading, unreadTextsOf } from '../ask.js';

const LOGS = 'S1: 1 1 2\nS2: 1 1\nS3: 1';

/** Returns the unread text, after checking that the logs themselves were read. */
function unreadIn(text: string): readonly string[] {
  const question = questionOf(text);
  expect(formatLogs({ logs: question.logs })).toBe('1 1 2 | 1 1 | 1');
  return unreadTextsOf(question);
}

describe('A line above or below the logs', () => {
  it.each([
    'After S1 lost power',
    'After the outage',
    'Two nodes are offline',
    'Logs from index 10',
    '5 servers',
    'Leader lost power',
    '# S1 is a learner',
    'S1 crashed',
    'S1 has just failed. Who can be elected?',
    'S4 is a learner',
    'Leader is S1',
    'Assume S1, S2 are down',
    'Who can be elected without S1?',
    'learners = [S3]',
    'snapshot: 5',
    '(❌ = powered off)',
    'S1 💀',
    '6.824 Exam 1',
    'Term 2 Exam',
    'Term 1, 2024',
    'Term 3 logs',
    'Can S1 win?',
    'S1 is lost, who can be elected?',
    'S1 丢失，谁能当选？',
    'Logs of 3 servers',
    '机房断电后',
    'S1 挂了',
    '注：S1 已断电，不参与投票',
    '假设 S1 宕机，谁能当选？',
    'Raft '.repeat(17).trim(),
  ])('is unread if it is %j', (line) => {
    expect(unreadIn(`${line}\n${LOGS}`)).toEqual([line]);
    expect(unreadIn(`${LOGS}\n${line}`)).toEqual([line]);
  });

  it.each([
    'Homework 3, question 2',
    'Figure 8(c)',
    'Raft logs',
    'Exercise 2b: who can be elected?',
    '第3题',
    '练习：谁能当选？',
    '这些日志可能出现吗？',
    'crashed: none',
    '─────',
  ])('needs no question if it is %j', (line) => {
    expect(unreadIn(`${line}\n${LOGS}`)).toEqual([]);
  });
});

it.each([
  ['S1: 1 1 2 (failed)', 'failed'],
  ['S1: 1 1 2 // lost power at 10:32', 'lost power at 10:32'],
  ['S1：1 1 2（挂了）', '挂了'],
  ['S1: 1 1 2 ❌', '❌'],
  ['S1: 1 1 2 †', '†'],
  ['S1: 1 1 2 // X', 'X'],
  ['S1: 1 1 2 ...', '...'],
  ['❌ S1: 1 1 2', '❌'],
  ['S1 ❌: 1 1 2', '❌'],
  ['* S1: 1 1 2', '*'],
  ['# S1: 1 1 2', '# S1'],
  ['dead S1: 1 1 2', 'dead S1'],
  ['S1 (follower, non-voting): 1 1 2', 'non-voting'],
  ['S1 (leader but unreachable): 1 1 2', 'leader but unreachable'],
  ['S1 (leader with a broken disk): 1 1 2', 'with a broken disk'],
])('The row %j has the unread text %j', (row, text) => {
  expect(unreadIn(LOGS.replace('S1: 1 1 2', row))).toEqual([`S1 ${text}`]);
});

const withColumn = (title: string, ...cells: readonly string[]): string =>
  [
    `Server,Log,${title}`,
    ...['1 1 2', '1 1', '1'].map((log, i) => `S${i + 1},${log},${cells[i] ?? ''}`),
  ].join('\n');

describe('A column', () => {
  it.each([
    ['Address', '10.0.0.1:80', '10.0.0.2:80', 'c.example:2380'],
    ['#', '1', '2', '3'],
    ['序号', '1', '2', '3'],
    ['lastLogIndex', '3', '2', '1'],
    ['Length', '3', '2', '1'],
    ['Last term', '2', '1', '1'],
    ['Health', 'ok', 'ok', 'down'],
    ['Notes', '', '-', ''],
  ])('needs no question if it is %j', (...column) => {
    expect(unreadIn(withColumn(...column))).toEqual([]);
  });

  it.each([
    ['Alive', 'no'],
    ['IS LEARNER', 'true'],
    ['角色', '学习者'],
    ['Status', 'unknown'],
    ['Status (yesterday)', 'down'],
    ['Address', 'unreachable'],
    ['Address', 'off.'],
    ['Host', 'off-since-10:32'],
    ['ID', 'gone-1'],
    ['Location', 'unplugged'],
    ['Rack', 'offline'],
    ['机房', '北京（断电）'],
    ['Last index', '9'],
    ['Length', '9'],
    ['Last term', '1'],
  ])('called %j has the unread cell %j', (title, cell) => {
    expect(unreadIn(withColumn(title, cell))).toEqual([`S1 ${title}: ${cell}`]);
  });
});

it.each([
  ['Server,Log (index 10+)\nS1,1 1 2\nS2,1 1\nS3,1', ['Log (index 10+)']],
  ['Server down,Log\nS1,1 1 2\nS2,1 1\nS3,1', ['Server down']],
  ['1 2 3 (down)\nS1: 1 1 2\nS2: 1 1\nS3: 1', ['1 2 3 (down)']],
  ['Server,Up,Log\nS3,no,1\nS1,,1 1 2\nS2,,1 1', ['S3 Up: no']],
  ['S3: 1 (gone)\nS1: 1 1 2\nS2: 1 1', ['S3 gone']],
  ['1 1 2 | 1 1 (slow) | 1', ['S2 slow']],
  ['S1 log=[1,1,2], S2 log=[1,1] voter=false, S3 log=[1]', ['S2 voter: false']],
  [
    '[{"id":1,"log":[1,1,2]},{"id":2,"log":[1,1],"alive":false},{"id":3,"log":[1]}]',
    ['S2 alive: false'],
  ],
  [
    'S1:\n log: 1 1 2\n alive: no\nS2:\n log: 1 1\nS3:\n log: 1\n alive: no',
    ['S1 alive: no', 'S3 alive: no'],
  ],
  ['Leader: 1 1 2\nFollower: 1 1\nLearner: 1', ['S3 Learner']],
  [
    'Entries are (index, term), and one node is gone\nS1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)',
    ['Entries are (index, term), and one node is gone'],
  ],
])('The text %j has the unread text %j', (text, unread) => {
  expect(unreadIn(text)).toEqual(unread);
});

it('gives a cell to each server that its row names', () => {
  const question = questionOf('Server | Log | Voter\nS1, S2 | 1 | no\nS3 | 1 | yes');
  expect(unreadTextsOf(question)).toEqual(['S1 Voter: no', 'S2 Voter: no', 'S3 Voter: yes']);
});

it('asks about a line of harmless words if the logs can be read only without it', () => {
  expect(unreadIn(`${LOGS}\n----------> index`)).toEqual(['----------> index']);
});

it('asks about commands that may be remarks', () => {
  expect(unreadTextsOf(questionOf('S1: 1 (gone)\nS2: 2 (fine)\nS3: -'))).toEqual([
    'S1 gone',
    'S2 fine',
  ]);
});

const withNames = (names: readonly string[]): string =>
  names.map((name) => `${name}: 1 1`).join('\n');

describe('Names', () => {
  it.each([
    'S1 S2 S3',
    'a b c',
    'x y z',
    'node1 node2 node3',
    'node-1 node-2 node-3',
    'etcd0 etcd1 etcd2',
    '10.0.0.1 10.0.0.2 10.0.0.3',
    '节点1 节点2 节点3',
    'leader follower follower',
    'Leader Follower1 Candidate',
    'L F1 F2',
    'Leader Follower S3',
    'leader (a) (f)',
  ])('need no question if they are %s', (names) => {
    expect(unreadTextsOf(questionOf(withNames(names.split(' '))))).toEqual([]);
  });

  it.each([
    ['alpha beta gamma learner', 'alpha beta gamma learner'],
    ['张三 李四 王五', '张三 李四 王五'],
    ['A B C Observer', 'Observer'],
    ['A B C W', 'W'],
    ['S1 S2 S3 L1', 'L1'],
    ['leader follower follower L1', 'L1'],
    ['leader learner1 learner2', 'learner1 learner2'],
    ['leader follower backup', 'backup'],
  ])('get a question if they are %s', (names, asked) => {
    const { unread = [] } = questionOf(withNames(names.split(' ')));
    expect(unread.map(({ text }) => text).join(' ')).toBe(asked);
  });

  it.each(['Slot: 1 2 3\nalpha: 1 1 2\nbeta: 1 1\ngamma: 1', `Spare: 1 2 3\n${LOGS}`])(
    'get a question if they stand before the indexes, as in %j',
    (text) => {
      expect(unreadTextsOf(questionOf(text))[0]).toMatch(/Slot|Spare/);
    },
  );
});

it('reads logs that are listed in a sentence', () => {
  expect(summarizeReading('S1 [1, 2], S2 [1, 2, 2], and S3 [1]')).toBe('1 2 | 1 2 2 | 1');
});

it.each(['S1,S2,S3\n1,1,1\n2,2,', 'S1 S2 S3\n1 1 1\n1 1 2\n2 2 2', 'a\tb\tc\n1\t1\t1'])(
  'refuses %j, which has a column for each server',
  (text) => {
    expect(summarizeReading(text)).toBe('servers-as-columns in line 1');
  },
);

it.each([
  ['S3 (crashed)', '; unread'],
  ['S3 (crashed): -', ''],
])('asks about a crashed server only if its log is not written: %j', (row, question) => {
  expect(summarizeReading(`S1: 1\nS2: 1\n${row}`)).toBe(`1 | 1 | - | crashed: S3${question}`);
});

it('refuses a leader whose log would have to be added', () => {
  expect(summarizeReading('1 1 | 1 | leader: S3')).toMatch(/^unknown-server/);
});

it('asks about the free name, and not the numbered follower, if only two rows have names', () => {
  const above = 'Leader: 1 1 2\nFollower 1: 1 1 2';
  expect(unreadTextsOf(questionOf(`${above}\nOther three: 1`))).toEqual(['S3 Other three']);
});

it.each([
  ['5 6 7\n2 2 3\n2 2\n2 4', ['S1 5 6 7']],
  [',1,2,3\n,1,1,2\n,1,1,\n,1,,', ['S1 ,1,2,3']],
  ['2 3 4\n2 3\n2\n2', []],
])('The first row of %j leaves %j unread', (text, unread) => {
  expect(unreadTextsOf(questionOf(text))).toEqual(unread);
});

it('asks about a remark that takes the place of a log', () => {
  expect(summarizeReading('S1: 1 1 2\nS2: // crashed\nS3: 1')).toBe(
    '1 1 2 | - | 1 | crashed: S2; unread',
  );
});

it('asks about `crashed: none` if a server is marked as crashed', () => {
  expect(unreadIn(`${LOGS} (crashed)\ncrashed: none`)).toEqual(['crashed: none']);
});

it.each([
  ['term: 1 2 1', 'unclear-term-row in line 1'],
  ['任期: 1 2 1', 'unclear-term-row in line 1'],
  ['index: 1 2 3\nterm: 1 2 1', 'unclear-term-row in line 2'],
  ['currentTerm: 1 2 1', '1 1 1 | 1 1 1 | 1 1 1 | currentTerm: 1 2 1; term-assumed'],
])('Above entries without terms, %j gives %j', (rows, reading) => {
  expect(summarizeReading(`${rows}\nS1: a b c\nS2: a b c\nS3: a b c`)).toBe(reading);
});

it.each(['// S4: 1 1', '//S4: 1 1', '/* S4: 1 1 */', '% S4: 1 1', '-- S4: 1 1'])(
  'asks about the row %j, which is commented out',
  (row) => {
    for (const at of [0, 1, 3]) {
      const question = questionOf(LOGS.split('\n').toSpliced(at, 0, row).join('\n'));
      expect([formatLogs(question), unreadTextsOf(question)]).toEqual(['1 1 2 | 1 1 | 1', [row]]);
    }
  },
);

it.each([
  ['S1: 1 1 2\nterm: 2\nS2: 1 1 3\nS3: 1', '1 1 2 | 1 1 3 | 1; unread'],
  ['S1: 1 1 2\nS2: 1 1\ncurrentTerm: 4\nS3: 1', '1 1 2 | 1 1 | 1; unread'],
  ['S1: 1 1 2\ncurrentTerm: 2 2 1\nS2: 1 1\nS3: 1', '1 1 2 | 1 1 | 1 | currentTerm: 2 2 1'],
  [`term: 2\n${LOGS}`, '1 1 2 | 1 1 | 1 | currentTerm: 2'],
  [`${LOGS}\nterm: 2`, '1 1 2 | 1 1 | 1 | currentTerm: 2'],
])('A single term counts for all servers only outside the logs: %j gives %j', (text, reading) => {
  expect(summarizeReading(text)).toBe(reading);
});
