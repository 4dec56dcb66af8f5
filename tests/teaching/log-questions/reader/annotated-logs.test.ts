import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import {
  formatLogs,
  impossibleAnswer,
  possibleAnswer,
  questionOf,
  summarizeReading as read,
  unreadTextsOf,
} from '../ask.js';

/** Writes the logs 1 1 2, 1 1 and 1 3, with I and T in `form` standing for an entry's index and term. */
const written = (form: string, separator = ' ', names = ['S1: ', 'S2: ', 'S3: ']) =>
  [
    [1, 1, 2],
    [1, 1],
    [1, 3],
  ]
    .map((log) => log.map((term, i) => form.replace('I', `${i + 1}`).replace('T', `${term}`)))
    .map((entries, server) => `${names[server]}${entries.join(separator)}`)
    .join('\n');

describe('Entries with a second number', () => {
  it.each([
    '(I,T)',
    '(I, T)',
    '<I, T, add>',
    '⟨I,T⟩',
    '[I T]',
    '（I，T）',
    'I.T',
    'I:T',
    'I/T',
    'I@T',
    'I(T)',
    'I [T]',
    '(I,T) x=3',
  ])('are read as %s, in either order', (form) => {
    const swapped = form.replaceAll(/[IT]/g, (letter) => (letter === 'I' ? 'T' : 'I'));
    for (const separator of [' ', ', ', '\t']) {
      expect(read(written(form, separator))).toBe('1 1 2 | 1 1 | 1 3; term-second');
      expect(read(written(swapped, separator))).toBe('1 1 2 | 1 1 | 1 3; term-first');
    }
  });

  it.each([
    [
      '(index, term)\nS1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)',
      '1 1 2 | 1 1 | 1; term-second',
    ],
    ['(1,1) (2,1) | (1,1) | (1,2)', '1 1 | 1 | 2; term-second'],
    ['| S1 | (1,1) | (2,1) |\n| S2 | (1,1) | |\n| S3 | | |', '1 1 | 1 | -; term-second'],
    ['S1:\n(1,1) (2,1)\nS2:\n(1,1)\nS3:\n(1,2)', '1 1 | 1 | 2; term-second'],
    ['S2: [(1,1)]\nS1: [(1,1), (2,1)]\nS3: []', '1 1 | 1 | -; term-second'],
    ['S1: (1,1) (2,2)\nS2: (1,1)\nS3: -', '1 2 | 1 | -; term-second'],
    ['S1: [{"term":2,"index":1},{"term":3,"index":2}]\nS2: []\nS3: []', '2 3 | - | -; term-first'],
    ['S1: []\nS2: [{Index:1 Term:4} {Index:2 Term:4}]\nS3: []', '- | 4 4 | -; term-second'],
    ['S1: 1(t2) 2(t3)\nS2: 1(t2)\nS3: -', '2 3 | 2 | -; term-second'],
    ['(term, index)\nS1: (2,1)\nS2: (2,1)\nS3: (3,1)', '2 | 2 | 3; term-first'],
    [
      'An entry is a triple <term, index, command>.\nS1: <2, 1, sh>\nS2: -\nS3: -',
      '2 | - | -; unread; term-first',
    ],
    ['(1,2) (2,3) | (1,2) | - | (index, term)', '2 3 | 2 | -; term-second'],
    ['(索引, 任期)\nS1: (5,2) (6,3)\nS2: (5,2)\nS3: -', '2 3 | 2 | -; term-second'],
    ['Format: term.index\nS1: 2.1 3.2\nS2: 2.1\nS3: -', '2 3 | 2 | -; unread; term-first'],
    ['Same index, term\nS1: [1, 2]\nS2: [1, 1]\nS3: -', '1 2 | 1 1 | -; unread; pairs-as-logs'],
    ['(term, value)\nS1: (1,7) (1,4)\nS2: (1,7)\nS3: -', '1 1 | 1 | -; term-first'],
    [
      'Leader: (1,1) (2,1) <- longest\nF1: (1,1)\nF2: -',
      '1 1 | 1 | - | leader: S1; unread; term-second',
    ],
  ])('are read in %j', (text, expected) => {
    expect(read(text)).toBe(expected);
  });

  it.each([
    ['S1: (1,2) (2,3)\nS2: (1,2)', 'pair-order in line 1'],
    ['S1: (5,2) (6,2)\nS2: (5,2)', 'pair-order in line 1'],
    ['S1: (1,7) (2,4)\nS2: (1,7)', 'pair-order in line 1'],
    ['(index, term)\n(term, index)\nS1: (1,2) (2,3)', 'pair-order in line 3'],
    ['(index, term)\nS1: (1,1) (2,1)\nS2: (1,1) (3,1)', 'pair-indexes in line 3'],
    ['(index, term)\nS1: (5,2)\nS2: (6,3)\nS3: (5,2)', 'pair-indexes in line 3'],
    ['(term, index)\nS1: (1,1) (2,1)', 'pair-indexes in line 2'],
    ['S1: (1,1) (2,1)\nS2: 1 1', 'pairs in line 1'],
    ['S1: [1, 1]\nS2: [1, 2]\nleader: S9', 'unknown-server in line 3'],
    ['A=[1,1] B=[1,2] C=[1,3]', 'several-lists in line 1'],
    ['logs = [[1,1],[1,2],[1,3]]', 'pair-order in line 1'],
    ['S1: 1(t1) t1(2)', 'pairs in line 1'],
  ])('get no verdict in %j', (text, expected) => {
    expect(read(text)).toBe(expected);
  });

  it('are ignored in a question, which is quoted as written', () => {
    const text = 'Could the entry <2, 3> be committed?';
    expect(parseLogs(`${written('<T, I>')}\n${text}`)).toMatchObject({
      question: { unread: [{ text }] },
      notes: [{ kind: 'term-first' }],
    });
  });
});

describe('A remark after the last entry', () => {
  it.each([
    '<- longest log',
    '← stale',
    '# slow',
    '// 2 entries short',
    '-- can it win?',
    '— missed a write',
    '(slow)',
    '<- old leader',
    '(partitioned)',
    '# now in term 4',
    '<- 旧领导者',
    '[not committed]',
    '  missed two entries',
    '<- will be overwritten by the leader',
    '（较慢）',
  ])('raises a question when written as %j', (remark) => {
    expect(read(`S1: 1 1 2 ${remark}\nS2: 1 1\nS3: 1`)).toBe('1 1 2 | 1 1 | 1; unread');
    expect(read(`S1: 1(a) 3(b)\nS2: 1(a) ${remark}\nS3: -`)).toBe('1 3 | 1 | -; unread');
  });

  it.each([
    'longest log',
    'slow',
    'was leader',
    ', missed 2 entries',
    '-> same as S3',
    'a bit behind',
    '最长',
    '少 2 条',
  ])('raises a question when it is the bare words %j', (remark) => {
    expect(read(`S1: 1 1 2 ${remark}\nS2: 1 1\nS3: 1`)).toBe('1 1 2 | 1 1 | 1; unread');
  });

  it.each(['x', 'two', 'and 3', 'then 3 later', 'no-op', 'etc', 'twice', 'add 3 mov', '三'])(
    'is refused if it could be entries, as %j could',
    (remark) => {
      expect(read(`S1: 1 1 2 ${remark}\nS2: 1 1\nS3: 1`)).toMatch(/ in line 1$/);
    },
  );

  it('raises a question if different words follow the same entries, although they may be commands', () => {
    expect(read('S1: 1 add\nS2: 1 mov\nS3: -')).toBe('1 | 1 | -; unread');
  });

  it('does not turn a term into a follower’s number', () => {
    expect(read('leader 1, 1\nfollower 1\nfollower 1, 1 <- slow')).toBe(
      '1 1 | 1 | 1 1 | leader: S1; unread; first-column-as-terms',
    );
  });

  it('is read as a role if it is one', () => {
    expect(read('S1: 1 2 <- leader\nS2: 1 # down\nS3: 1')).toBe(
      '1 2 | 1 | 1 | leader: S1 | crashed: S2',
    );
  });

  it('needs no question if it names a role that changes no answer', () => {
    expect(read('S1: 1 2 (candidate)\nS2: 1 <- follower\nS3 (候选人): 1')).toBe('1 2 | 1 | 1');
  });
});

it.each([
  '1(add) 2(mov)',
  '1 x=3, 2 y=1',
  '(1, add) (2, mov)',
  '1:add 2:mov',
  't1 t2',
  '(1,1) (2,2)',
])('A row named Leader is a log if its entries are %s', (log) => {
  const logs = [log, '-', log];
  for (const names of [
    ['Leader', 'Follower 1', 'Follower 2'],
    ['领导者', 'S2', 'S3'],
  ]) {
    const text = names.map((name, i) => `${name}: ${logs[i]}`).join('\n');
    expect(formatLogs(questionOf(text))).toBe('1 2 | - | 1 2 | leader: S1');
  }
});

it('A row named Leader can have one entry with a command', () => {
  expect(formatLogs(questionOf('S1: 1(add)\nS2: -\nLeader: 1(add)'))).toBe(
    '1 | - | 1 | leader: S3',
  );
});

describe('Logs that differ only in a command', () => {
  it.each([
    'S1: 1(a) 1(b) 1(c)\nS2: 1(a) 1(z) 1(c)',
    'S3: -\nS2: 1 x=1, 1 y=1\nS1: 1 x=1, 1 y=2',
    'S1: 1 1\nx←1 y←1\nS2: 1 1\nx←1 y←2',
    'S1: <1, 1, add> <1, 2, mov>\nS2: <1, 1, add> <1, 2, jmp>',
    '(term, value)\nS1: (1,7) (1,4)\nS2: (1,7) (1,5)',
  ])('cannot occur in %j', (text) => {
    const { kind, cells } = impossibleAnswer(text).reason;
    expect([
      kind,
      ...cells.map(({ server, index }) => `S${server + 1}:${index}`).toSorted(),
    ]).toEqual(['different-commands', 'S1:2', 'S2:2']);
  });

  it('can occur if the terms differ too', () => {
    expect(possibleAnswer('S1: 1(a) 1(b)\nS2: 1(a) 2(z)').possible).toBe(true);
  });

  it.each(['S1: 1(add)\nS2: 1(ADD)', 'S1: 1 (slow)\nS2: 1 (fast)', 'S1: 1 2 (add)\nS2: 1 2 (mov)'])(
    'get no verdict if the words in %j may not be different commands',
    (text) => {
      expect(read(text)).toContain('; unread');
    },
  );
});

describe('A row named “crashed” among followers', () => {
  const logs = 'leader: 1 2\nfollower: 1\nfollower: 2\n';

  it.each([
    ['crashed: 2 3', '2 3 | leader: S1 | crashed: S4; unread; crashed-as-log'],
    ['down: 2', '2 | leader: S1 | crashed: S4; unread; crashed-as-log'],
    ['crashed: 1 1', '1 1 | leader: S1 | crashed: S4'],
    ['crashed: 1 4', '1 4 | leader: S1 | crashed: S4'],
    ['crashed: S2 S3', 'leader: S1 | crashed: S2 S3'],
  ])('has a note only if it is read as a log and could list servers: %s', (row, expected) => {
    expect(read(logs + row)).toBe(`1 2 | 1 | 2 | ${expected}`);
  });
});

describe('Entries with a name', () => {
  it.each([
    'eI(term=T)',
    'eI(tT)',
    'a (term: T)',
    'a[term T]',
    'a{t=T}',
    'a<tT>',
    'eI:tT',
    'a: term T',
    'a@tT',
    'add/tT',
    'no-op(tT)',
    '(a, term=T)',
    '<term T, a>',
    'x←7 (term T)',
    'set x=7@tT',
    '存款（任期T）',
    '甲【任期：T】',
  ])('reads %j in any layout', { tags: 'slow' }, (form) => {
    const texts = [
      ...[' ', ', ', '，', '\t'].map((separator) => written(form, separator)),
      written(form).toUpperCase(),
      written(form).replaceAll('\n', ' | '),
      written(form, ', ', ['S1: [', 'S2: [', 'S3: [']).replaceAll(/$/gm, ']'),
      written(form, ' | ', ['| S1 | ', '| S2 | ', '| S3 | ']),
      written(form, ' ', ['A: ', 'B: ', 'C: ']),
      written(form, ' ', ['', '', '']),
    ];
    expect(texts.map((text) => [text, read(text)])).toEqual(
      texts.map((text) => [text, '1 1 2 | 1 1 | 1 3']),
    );
  });

  it.each(['S1(term=4)', 'A(term=4):', 'Node A (term 4)'])('reads %j as a server', (label) => {
    expect(questionOf(`${label} a(term=1)`).logs).toEqual([[1], [], []]);
  });

  it('does not take rows without a server’s name for titles or commands', () => {
    expect(read('a@t1 b@t1\na@t1 c@t3\na@t1 b@t1')).toBe('1 1 | 1 3 | 1 1');
    expect(read('add(term=1) mov(term=3)\nadd(term=1)\n-')).toBe('1 3 | 1 | -');
  });

  it('finds two names with the same index and term', () => {
    const { differentCommands } = questionOf('S1: a@t1 b@t1\nS2: a@t1 c@t1');
    expect(differentCommands).toEqual({ index: 2, servers: [0, 1] });
  });

  it.each([
    'S1: a(1) b(2)',
    'Example (term 3)\na(t1) b(t1)\na(t1)',
    'Logs | A(t1) x(t1) | B(t2) x(t2)',
    'S1: a@1 b@2',
    'S1: a(t1) b c(t2)',
    'S1: a(t1) 2',
    'S1: a@t1.5',
    'S1: i1(t1) i3(t1)',
    'S1: snapshot(t2) a(t3)',
    'S1: a(t1) candidate(t3)',
    'S1: a(t1) <- is now (term 3)',
    'A(t1) x(t1)\nB(t2) x(t2)',
  ])('refuses %j', (text) => {
    expect(parseLogs(text)).toHaveProperty('problem');
  });

  it('quotes a faulty line as it was written', () => {
    const text = 'S2: [a(term=1), -, b(term=2)]';
    expect(parseLogs(`S1: [a(term=1)]\n${text}`)).toEqual({
      problem: { kind: 'hole', line: 2, text },
    });
  });
});

const withLine = (line: string, form = 'T') => written(form).replace('\n', `\n    ${line}\n`);

describe('Lines that point at an entry', () => {
  it.each([
    '^',
    '^^^',
    '^ ^',
    '↓',
    '⬆️',
    ',,^,',
    '| | ▲ |',
    '↑ committed',
    '^--- conflict at index 3',
    '^ commitIndex = 2',
    'committed ↑',
    '↑ 已提交',
    '↑ leader',
    '^ crashed here',
    '↑ term 4',
  ])('asks about %j', { tags: 'slow' }, (text) => {
    for (const form of ['T', '(I,T)', 'eI(term=T)']) {
      expect(formatLogs(questionOf(withLine(text, form)))).toBe('1 1 2 | 1 1 | 1 3');
      expect(unreadTextsOf(questionOf(withLine(text, form)))).toEqual([text]);
    }
  });

  it('asks about a caption under the pointer', () => {
    expect(read(withLine('↑\n committed'))).toBe('1 1 2 | 1 1 | 1 3; unread');
  });

  it.each(['^ 2', 'S4: ^'])('refuses %j, which may be a log', (line) => {
    expect(read(withLine(line))).toMatch(/in line 2$/);
  });
});

it.each([
  ['Leader: 1 2 2\nFollower1: 1 2\nFollower2: 1', '领导者: 1 2 2\n跟随者1: 1 2\n跟随者2: 1'],
  ['Leader: 1 2\nFollower 1: 1 2\nFollower 2: 1', '领导者：1 2\n跟随者 1：1 2\n跟随者 2：1'],
  ['Leader log: 1 2 2\nFollower log: 1 2', 'Leader 日志: 1 2 2\nFollower 日志: 1 2'],
  ['Leader log: 1 2 2\nFollower log: 1 2', '领导者的日志: 1 2 2\n跟随者日志: 1 2'],
  ['Follower A: 1\nFollower B: 1 2\nLeader: 1 2', '跟随者A: 1\n跟随者B: 1 2\n领导者: 1 2'],
  ['Follower S1: 1\nLeader S2: 1 2\nDown S3: 1', '跟随者S1: 1\n领导者S2: 1 2\n宕机S3: 1'],
  ['S1 leader: 1 2\nS2 follower: 1\nS3 candidate: 1', 'S1领导者: 1 2\nS2跟随者: 1\nS3候选人: 1'],
  ['S1 log: 1 2\nS2 terms: 1\nS3: (empty)', 'S1日志: 1 2\nS2任期: 1\nS3: (空)'],
  ['leader for term 8 1 4\n(a) 1\n(b) 1 4', '任期 8 的领导者 1 4\n(a) 1\n(b) 1 4'],
  ['S1: 1 (term 1) 2 (term 1)', 'S1: 1 (任期 1) 2 (任期 1)'],
  ['node-1;1\nnode-2;\nnode-3;2', '节点-1;1\n节点-2;\n节点-3;2'],
  ['Replica 1: 1\nReplica 2: 1 2\ncrashed: Replica 1', '副本 1: 1\n副本 2: 1 2\n已宕机: 副本 1'],
])('The labels of %j are read alike in %j', (english, chinese) => {
  const [expected, actual] = [english, chinese].map((text) => ({ ...questionOf(text), names: [] }));
  expect(actual).toEqual(expected);
});

const blocks = (form: string, names = ['S1', 'S2', 'S3']) =>
  [
    ['1 2 3', '1 2 2'],
    ['1 2', '1 2'],
    ['1', '1'],
  ]
    .map(
      ([indexes = '', terms = ''], i) =>
        `${names[i]}\n${form.replace('I', indexes).replace('T', terms)}`,
    )
    .join('\n');

describe('A block of rows for each server', () => {
  it.each([
    '  index: I\n  term:  T',
    'term: T',
    'terms T\nidx I\n',
    '索引：I\n任期：T',
    '- index: [I]\n- log: [T]',
  ])('is read in the form %j', (form) => {
    expect(formatLogs(questionOf(blocks(form)))).toBe('1 2 2 | 1 2 | 1');
    expect(formatLogs(questionOf(blocks(form, ['## S1', '## S2 (leader):', '## S3'])))).toBe(
      '1 2 2 | 1 2 | 1 | leader: S2',
    );
  });

  it('has a current term beside its log, and may be empty', () => {
    const text = 'S1\n term: 3\n log: 1 2\nS2\n term: 2\n log: 1\nS3\n term: 1\n log: -';
    expect(questionOf(text)).toMatchObject({ logs: [[1, 2], [1], []], currentTerms: [3, 2, 1] });
  });

  it.each([
    ['starts at another index', 'S1\nindex: 1 2\nterm: 1 1\nS2\nindex: 2\nterm: 1', 5],
    ['skips an index', 'S1\nindex: 1 3\nterm: 1 1\nS2\nindex: 1\nterm: 1', 2],
    ['has more terms than indexes', 'S1\nindex: 1\nterm: 1 1\nS2\nindex: 1\nterm: 1', 2],
    ['may give only current terms', 'S1\nterm: 2\nS2\nterm: 1', 4],
  ])('is refused if it %s', (_, text, line) => {
    expect(read(text)).toMatch(new RegExp(` in line ${line}$`));
  });
});
