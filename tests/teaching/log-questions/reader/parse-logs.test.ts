import * as fc from 'fast-check';
import { cross } from 'd3';
import { describe, expect, it } from 'vitest';
import { logAnswerWords } from '../../../../src/i18n/catalogs/log-answers.js';
import { EXAMPLE_LOGS } from '../../../../src/teaching/log-questions/example-logs.js';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, questionOf } from '../ask.js';

function read(text: string) {
  const parsed = parseLogs(text);
  if ('problem' in parsed) return parsed.problem;
  const unread = parsed.question.unread ? ['unread'] : [];
  const added = parsed.question.added ? ['completed'] : [];
  return [
    formatLogs(parsed.question),
    ...unread,
    ...parsed.notes.map(({ kind }) => kind),
    ...added,
  ];
}

describe('parseLogs', () => {
  it.each([
    '1 1 2 | 1 1 | 1 3',
    '1,1,2; 1,1; 1,3',
    'S1 term: 1 1 2\nS1 cmd: a b c\nS2: 1 1\nS3: 1 3',
    '1, 1, 2\n1, 1\n1, 3\n',
    'S1: 1 1 2\nS2: 1 1\nS3: 1 3',
    'S1: 1 1 2, S2: 1 1, S3: 1 3',
    'Server 1 1 1 2\nServer 2 1 1\nServer 3 1 3',
    '(a) 1 1 2\n\n(b) 1 1\n(c) 1 3',
    'a) 1 1 2\nb) 1 1\nc) 1 3',
    '1. 1 1 2\n2. 1 1\n3. 1 3',
    '\t1\t1\t2\n\t1\t1\t\n\t1\t3\t',
    '\uFEFF"S1";1;1;2\r\n"S2";1;1;\r\n"S3";1.0;3.0;\r\n;;;\r\n',
    'Ｓ１：１　１　２｜Ｓ２：１，１｜Ｓ３：１、３',
    '[[1, 1, 2], [1, 1], [1, 3]]',
    'S1 log: 1 1 2\nS2 log: 1 1\nS3 terms: 1 3',
    'S1: 1 1 2 S2: 1 1 S3: 1 3',
    '1：1，1，2\n2：1，1\n3：1，3',
    '[S1] 1 1 2\n[S2] 1 1\n[S3] 1 3',
    'S1) 1 1 2\nS2) 1 1\nS3) 1 3',
    '10.0.0.1: 1 1 2\n10.0.0.2: 1 1\n10.0.0.3: 1 3',
    'Server #1,1,1,2\nServer #2,1,1\nServer #3,1,3',
    '{{1, 1, 2}, {1, 1}, {1, 3}}',
    'node-1: 1 1 2\nnode-2: 1 1\nnode-3: 1 3',
    'Follower A: 1 1 2\nFollower B: 1 1\nFollower C: 1 3',
    'S1 = [1, 1, 2]\nS2 = [1, 1]\nS3 = [1, 3]',
    '1 1 2 | 1 1\n1 3',
    '```text\n**S1** 1 1 2\n**S2** 1 1\n**S3** 1 3\n```',
    '1 1 2\n1 1 -\n1 3 -',
    '- S1: 1 1 2\n- S2: 1 1\n- S3: 1 3',
    'S1：1，1，2；S2：1，1；S3：1，3。',
    'S1: 1 x←3, 1 y←1, 2 x←2\nS2: 1 x←3, 1 y←1\nS3: 1 x←3, 3 y←9',
    'S1 - 1 1 2\nS2 - 1 1\nS3 - 1 3',
    'S1 & 1 & 1 & 2 \\\\\nS2 & 1 & 1 & \\\\\nS3 & 1 & 3 & \\\\',
    'S1:\n1 1 2\nS2:\n1 1\nS3:\n1 3',
    '(1) 1 1 2\n(2) 1 1\n(3) 1 3',
    'log1 = [1, 1, 2]\nlog2 = [1, 1]\nlog3 = [1, 3]',
    '1,1,2/1,1/1,3',
    't1 t1 t2 | t1 t1 | t1 t3',
    '① 1 1 2\n② 1 1\n③ 1 3',
    'S1: 1 | 1 | 2\nS2: 1 | 1\nS3: 1 | 3',
    '- 1 1 2\n- 1 1\n- 1 3',
    '`1 1 2`\u2028`1 1`\u2028`1 3`',
    '{"a": [1, 1, 2], "b": [1, 1], "c": [1, 3]}',
    '[\n  [1, 1, 2],\n  [1, 1],\n  [1, 3]\n]',
    'S1: [1][1][2]\nS2: [1][1]\nS3: [1][3]',
    'S1: 1(add) 1(mov) 2(jmp)\nS2: 1(add) 1(mov)\nS3: 1(add) 3(ret)',
    'S1: (1, x=3) (1, y=1) (2, x=2)\nS2: (1, x=3) (1, y=1)\nS3: (1, x=3) (3, y=9)',
    'Server\tLog\nS1\t1 1 2\nS2\t1 1\nS3\t1 3',
    'S 1 : 1 1 2\nS 2 : 1 1\nS 3 : 1 3',
    'S 3: 1 3 | S 1: 1 1 2 | S2: 1 1',
    '| 1 | 1 | 2 |\n| - | - | - |\n| 1 | 1 | |\n| 1 | 3 | |',
  ])('reads %j without a note', (text) => {
    expect(read(text)).toEqual(['1 1 2 | 1 1 | 1 3']);
  });

  it.each([
    [',1,2,3,4\n,1,1,2\n,1,1\n,1,3', 'header-skipped'],
    ['index 1 2 3 4\n1 1 2\n1 1\n1 3', 'header-skipped'],
    ['Host,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,3,', 'header-skipped'],
    ['slot 1 2 3\nS1 1 1 2\nS2 1 1\nS3 1 3', 'header-skipped'],
    ['Server,Entry 1,Entry 2,Entry 3\nS1,1,1,2\nS2,1,1,\nS3,1,3,', 'header-skipped'],
    ['1 2 3 4 5\nS1: 1 1 2\nS2: 1 1\nS3: 1 3', 'header-skipped'],
    ['    7 8 9 <- log position\nS1: 1 1 2\nS2: 1 1\nS3: 1 3', 'header-skipped'],
    ['Ｓ１：１　１　２｜１，１｜１、３', 'named-by-order'],
    ['S1: 1 1 2\n1 1\nS3: 1 3', 'named-by-order'],
    ['S1: 1 1 2\nS1: 1 1\nS3: 1 3', 'named-by-order'],
    ['1. 1 1 2\n1. 1 1\n1. 1 3', 'named-by-order'],
    ['L: 1 1 2\nF: 1 1\nF: 1 3', 'named-by-order'],
    ['L: 1 1 2\nF1: 1 1\nF2: 1 3'],
    ['S1* 1 1 2\nS2 log: 1 1\nS3 1 3', 'unread'],
    ['1 1 2\n1 1\n1 3\nWho can be elected?', 'line-skipped'],
    ['1 1 2\n1 1\n1 3\nFigure 7', 'line-skipped'],
    ['Question 3: can S1 be elected?\n1 1 2\n1 1\n1 3', 'unread'],
    ['Leader election\n1 1 2\n1 1\n1 3', 'unread'],
    ['112|11|13', 'read-as-digits'],
    ['Alice: 1 1 2\nBob: 1 1\nCarol: 1 3', 'unread'],
    ['log index 1 2 3\n1 1 2\n1 1\n1 3', 'header-skipped'],
    ['\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t3\t', 'header-skipped'],
    ['S1: 1 1 2\nS2: 1 1\nS3: 1 3\nindex: 1 2 3', 'header-skipped'],
    [
      'Server | 1 | 2 | 3\n-- | -- | -- | --\nS1 | 1 | 1 | 2\nS2 | 1 | 1 | \nS3 | 1 | 3 | ',
      'header-skipped',
    ],
    ['i 1 2 3\nS1 1 1 2\nS2 1 1\nS3 1 3', 'header-skipped'],
    ['0 1 2\nS1: 1 1 2\nS2: 1 1\nS3: 1 3', 'header-skipped'],
    [
      '| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | 3 | |',
      'header-skipped',
    ],
    ['Figure 7\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['A quiz\n1 1 2 | 1 1 | 1 3', 'unread'],
    ['第3题\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['Logs:\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['1,1,2\n,,\n1,1,\n1,3,', 'empty-row-skipped'],
    ['S 1 1 1 2\nS 2 1 1\nS 3 1 3', 'first-column-as-names'],
    ['S 1 1 1 2\nS2 1 1\nS3 1 3', 'first-column-as-names'],
    ['(a)\nS1: 1 1 2\nS2: 1 1\nS3: 1 3', 'line-skipped'],
    ['S1: 1 1 2\nS2: 1 1\nS3: 1 3\n(d)', 'line-skipped'],
    ['x=1 1 2\ny=1 1\nz=1 3'],
    ['a)\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['1 2 3\n[[1,1,2],[1,1],[1,3]]', 'header-skipped'],
    ['Logs:\n[\n[\n1,\n1,\n2\n],\n[1,1],\n[1,3]\n]', 'line-skipped'],
    ['terms: 1 1 2\nterms: 1 1\nterms: 1 3', 'named-by-order'],
  ])('reads %j with its notes', (text, ...notes) => {
    expect(read(text)).toEqual(['1 1 2 | 1 1 | 1 3', ...notes]);
  });

  it.each([
    'S1\t1\t2\n\tadd\tmov\nS2\t1\n\tadd\nS3\t-',
    'S1: 1 2\nx←3 y←1\nS2: 1\nx←3\nS3: -',
    'S1:\n1 2\ncmd: add mov\nS2:\n1\ncmd: add\nS3:\n-',
    'S1: 1 2\ncmd: x=3 y=1\nS2: 1\ncmd: x=3\nS3:',
    'S1: 1 2\ncmd: set x 1, set y 2\nS2: 1\ncmd: set x 1\nS3:',
    'S1: 1 2\nSET x=1 SET y=2\nS2: 1\nSET x=1\nS3:',
    '| S1 | 1 | 2 |\n|---|---|---|\n| | add | mov |\n| S2 | 1 |\n| | add |\n| S3 | |',
    'S1,1,2\n,,\n,add,mov\nS2,1,\n,add,\nS3,,',
    '1,2\nadd,mov\n1,\nadd,\n-',
  ])('reads the commands under each row of terms in %j', (text) => {
    expect(read(text)).toEqual(['1 2 | 1 | -']);
  });

  it.each([
    '1(t1) 2(t1) 3(t2)',
    '1 (T1)',
    '1[1] 2[1]',
    '1 [1] 2 [1]',
    't1(1) t1(2)',
    '1 t1, 2 t1',
    '1:t1 2:t1',
    '1 (term 1) 2 (term 1)',
  ])('reads only the terms of the indexes and terms %s', (log) => {
    const [logs] = read(`S1: ${log}`) as string[];
    expect(logs).toBe(`${{ '1(t1) 2(t1) 3(t2)': '1 1 2', '1 (T1)': '1' }[log] ?? '1 1'} | - | -`);
  });

  it.each([
    'S1 S2 S3 S4',
    '1. 2. 3. 4.',
    '(1) (2) (3) (4)',
    '[1] [2] [3] [4]',
    'w x y z',
    'leader follower follower follower',
  ])('reads the names %s with each separator, and each form of an empty log', (names) => {
    for (const separator of [' ', '\t', ',']) {
      for (const empty of ['', '-', '[]', '(empty)']) {
        const logs = [[1, 1], [2], [empty], [1, 3]];
        const text = names
          .split(' ')
          .map((name, i) => [name, ...logs[i]!].join(separator))
          .join('\n');
        expect({ text, ...parseLogs(text) }).toMatchObject({
          text,
          question: { logs: logs.with(2, []) },
        });
      }
    }
  });

  it.each(['[1]\n[2]\n[3]', 'x=3 1\ny=1 2\nz=1 3'])('finds no names in %j', (text) => {
    expect(read(text)).toEqual(['1 | 2 | 3']);
  });

  it('skips a title above the heading of a spreadsheet', () => {
    expect(read('Quiz,,\nServer,1,2\nS1,1,2\nS2,1,\nS3,1,')).toEqual([
      '1 2 | 1 | 1',
      'line-skipped',
      'header-skipped',
    ]);
  });

  it.each([
    ['1 2 3\n1 2\n1', '1 2 3 | 1 2 | 1', 'header-kept'],
    ['1\t2\n1\t2\n1', '1 2 | 1 2 | 1', 'header-kept'],
    ['[1,2,3,4]\n[1]\n[1]\n[1]', '1 2 3 4 | 1 | 1 | 1', 'header-kept'],
    ['1 2\nS2: 1 2\nS3: 1', '1 2 | 1 2 | 1', 'named-by-order'],
    [
      'leader 1 1 2\nfollower 1 1\nfollower 1',
      '1 1 2 | 1 1 | 1 | leader: S1',
      'first-column-as-terms',
    ],
    ['1;3\n2;3\n3;3', '1 3 | 2 3 | 3 3', 'first-column-as-terms'],
    ['log: 1\nlog: 1\nlog:', '1 | 1 | -', 'named-by-order'],
    ['leader: 2\n(a) 1\n(b) 1', '2 | 1 | 1 | leader: S1', 'unread'],
    [
      'leader 1, 1\nfollower 1, 1\nfollower -',
      '1 1 | 1 1 | - | leader: S1',
      'first-column-as-terms',
    ],
    ['Nœud,1,2\nS1,1,2\nS2,1\nS3,1', '1 2 | 1 | 1', 'unread', 'header-skipped'],
    ['x=1\ny=2\nz=1', '1 | 2 | 1'],
    ['(a)\nS1: 1 1', '1 1 | - | -', 'line-skipped', 'completed'],
    ['My table\nS1,1,2\n,add,mov\nS2,,\nS3,,', '1 2 | - | -', 'unread'],
    ['S 1 2\nS 1\nS 1 3', '1 2 | 1 | 1 3', 'unread', 'first-column-as-terms', 'named-by-order'],
    ['L 1 2\nF 1 1\nF 2', '1 2 | 1 1 | 2', 'first-column-as-terms', 'named-by-order'],
    ['(a)\n(b) 1\n(c) 2', '- | 1 | 2'],
    ['Ann,1\nBob,\nCy,', '1 | - | -', 'unread'],
    ['Ann: 1\nBob: 1\nCy:', '1 | 1 | -', 'unread'],
    ['10 11 | 10 | -', '10 11 | 10, | -', 'read-as-one-term'],
    ['11 12 | 11 | -', '11 12 | 11, | -', 'read-as-one-term'],
    ['1 1 2', '1 1 2 | - | -', 'completed'],
    ['(1,1) (2,1) (3,2)', '1 1 2 | - | -', 'term-second', 'completed'],
    ['[[1,1],[2,1],[3,2]]', '1 1 2 | - | -', 'term-second', 'completed'],
    ['S1: <1, 1, x=3> <1, 2, y=1>', '1 1 | - | -', 'term-first', 'completed'],
    ['S1: 1\nBob=2', '1 | 2 | -', 'unread', 'completed'],
    ['1 2\n[1][1][2]', '1 2 | 1 1 2 | -', 'completed'],
    ['1 2\n[\n[\n2\n],\n[],\n[]\n]', '2 | - | -', 'header-skipped'],
    ['    10 11 12 13\nS1:  3\nS2:  3  3  4\nS3:  3  3  5', '3 | 3 3 4 | 3 3 5', 'header-skipped'],
  ])('reads %j as %s, and adds a note', (text, ...expected) => {
    expect(read(text)).toEqual(expected);
  });

  it.each([
    '1 | - | 2',
    '1||2',
    'node-1;1\nnode-2;\nnode-3;2',
    'S1: 1\nS2:\nS3: 2',
    '[[1],[],[2]]',
    '1\nempty\n2',
    '1\n-\n2',
    'S1,1\nS2,\nS3,2',
    '(a) 1\n(b)\n(c) 2',
    '| 1 |\n| empty |\n| 2 |',
    '| 1. | 1 |\n| 2. | |\n| 3. | 2 |',
    '1. 1\n2. \n3. 2',
    '| 1 | |\n|---|---|\n| - | |\n| 2 | |',
  ])('finds the empty log in %j', (text) => {
    expect(read(text)).toEqual(['1 | - | 2']);
  });

  it.each([
    'S1 (leader, term 4): 1 2\nS2 (crashed): 1\nS3: 1',
    'leader for term 4  1 2\n(a) crashed 1\n(b) 1',
    'term 4\nleader: S1\n1 2 | 1 | 1\ncrashed: S2',
    'leader for term 4: 1 2\ncrashed: 1\nfollower: 1',
    'S1 leader, term 4: 1 2\nS2 down: 1\nS3: 1',
    '1 2;1;1\nterm: 4; leader: S1; crashed: S2',
    'S1;1;2\nS2;1\nS3;1\nterm: 4 | leader: S1 | crashed: S2',
    '[[1,2],[1],[1]] | term: 4 | leader: S1 | crashed: S2',
    'Leader (S1): 1 2\ncrashed S2: 1\nS3 follower 1\nterm 4',
    'term 4 | 1 2 | 1 | 1 | leader S1 | down S2',
    'S1: 1 2 (leader)\nS2: 1 (crashed)\nS3: 1 (follower)\nterm 4',
    '1 2 (leader, term 4) | 1 (down) | 1',
    'S1:\n1 2（领导者，任期 4）\nS2:\n1（宕机）\nS3:\n1',
  ])('finds the term, the leader and the crashed server in %j', (text) => {
    expect(read(text)).toEqual(['1 2 | 1 | 1 | currentTerm: 4 | leader: S1 | crashed: S2']);
  });

  it.each([
    [
      'Leader\t1\t1\t2\nFollower 1\t1\t1\nFollower 2\t1\t1',
      '1 1 2 | 1 1 | 1 1 | leader: S1',
      'Leader,Follower 1,Follower 2',
    ],
    ['1 1 2 | 1 1 | 1 1 | leader: 1', '1 1 2 | 1 1 | 1 1 | leader: S1', undefined],
    ['S3: 1 3\nS1: 1 1 2\nS2: 1 1\nleader: S3', '1 1 2 | 1 1 | 1 3 | leader: S3', undefined],
    [
      '1 2 3 4 5 6 7 8 9 10 11 12 log index\nleader for term 8 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3',
      formatLogs(EXAMPLE_LOGS['figure-7']),
      'leader,(a),(b),(c),(d),(e),(f)',
    ],
    ['1|1|1|crashed: 2,3|terms: 50', '1 | 1 | 1 | currentTerm: 50 | crashed: S2 S3', undefined],
    ['S0: 1\nS1: 1 1 2\nS2: 1 1\nleader: S1', '1 | 1 1 2 | 1 1 | leader: S2', 'S0,S1,S2'],
    [
      '(a) 1\n(b) 1\n(c) 1\nleader: (b)\ncrashed: a, c',
      '1 | 1 | 1 | leader: S2 | crashed: S1 S3',
      '(a),(b),(c)',
    ],
    ['leader: 1\nfollower: 1\nfollower: 1', '1 | 1 | 1 | leader: S1', undefined],
    ['1 1 2 | crashed: S3', '1 1 2 | - | - | crashed: S3', undefined],
    ['leader: 2\nS2: 1\nS3: 1', '2 | 1 | 1 | leader: S1', 'leader,S2,S3'],
    ['1 1 | 1\n1 | 1 2', '1 1 | 1 | 1 | 1 2', undefined],
    ['S3: 1\nS2: 1', '1 | 1 | -', 'S3,S2,S4'],
  ])('keeps the names and roles in %j', (text, logs, names) => {
    const question = questionOf(text);
    expect([formatLogs(question), question.names?.join()]).toEqual([logs, names]);
  });

  it.each([
    [' \n', 'no-logs', undefined],
    ['1 '.repeat(3000), 'text-too-long', undefined],
    ['1|1|1|1|1|1|1|1', 'too-many-servers', undefined],
    ['1 '.repeat(21), 'too-many-entries', undefined],
    ['1 | 1 100', 'not-a-term', 1],
    ['0 1', 'not-a-term', 1],
    ['S1: 1 x 2', 'not-a-term', 1],
    ['1 1 _ 2', 'hole', 1],
    ['11_2', 'hole', 1],
    ['1\t1\t2\n1\t\t2', 'hole', 2],
    ['S1,1,1\nS2,,1', 'hole', 2],
    ['    10 11\nS1:  3\nS2:     3', 'hole', 3],
    ['1|1|1|currentTerms 1 2', 'bad-current-terms', undefined],
    ['1|1|1|leader S4', 'unknown-server', 1],
    ['leader 1 1\nleader 1 1', 'two-leaders', 2],
    ['Server\tState\tcurrentTerm\nS1\t1 1 2\t4\nS2\t1 1\t4\nS3\t1 3\t4', 'other-columns', 1],
    ['Index\tS1\tS2\tS3\n1\t1\t1\t1\n2\t1\t1\t3\n3\t2\t\t', 'servers-as-columns', 1],
    ['3.1 4.1', 'pair-order', 1],
    ['S1 (old leader): 1 1\nS2: 1\nS3: 1', 'unclear-label', 1],
    ['Leader 1 1 2\nFollower 1 1 1\nFollower 2 1 1', 'not-a-log', 2],
    ['Old leader: 1 1\nAnn: 1\nBob: 1', 'unclear-label', 1],
    ['logs = [[1, 1, 2], [1, 1], [1, 3]]', 'several-lists', 1],
    ['| 1 | 1 | 2 |', 'unclear-empty-log', 1],
    ['S1: 1 x=1, 1\nS2: 1 x=1', 'unclear-commands', 1],
    ['index: 1 2 3 4\nS1: - - 2 3\nS2: - - 2\nS3: - - 2', 'hole', 2],
    ['S1: - 2 3\nS2: - 2', 'hole', 1],
    ['- - 2 3\n- - 2', 'hole', 1],
    ['index,1,2,3\nS1,,2,3\nS2,,2,', 'hole', 2],
    ['index: 1 2 3 4\nS1:    1 1 2 2\nS2:    1 1   2', 'hole', 3],
    ['    1 2 3 4 <- log position\nS1: 1   2\nS2: 1', 'hole', 2],
    ['1 2 3 4 log index\n1   2\n1', 'hole', 2],
    ['index: 1 2 3 4\nS1:        2 3\nS2:        2', 'hole', 2],
    ['S1: [(1,2)]\nS2: []', 'pair-order', 1],
    ['1\n2. 1\n3. 1', 'no-name', 1],
    ['x=1\nx=2\ny=1', 'unclear-commands', 1],
    ['A: 1\nB: 1\nC: 1\nx=2', 'unclear-commands', 4],
    ['[[null,1,2],[1,1],[1,3]]', 'several-lists', 1],
    ['S1: 1 2\nx←1 y←1 z←1', 'unclear-commands', 2],
    ['S1,1,2\n,leader,down', 'unclear-empty-log', 2],
    ['A 1\nB 1\nC 1\nx', 'unclear-empty-log', 4],
    ['index: 1 2 3\nS 1:   1   2\nS 2:   1', 'hole', 2],
    ['S 1 1 1 2', 'no-name', 1],
    ['S1: 1 (leader)\nS2: 1 (leader)', 'two-leaders', 2],
    ['Host: 1 2 3\n1 1\n1', 'no-name', 2],
    ['[(1,2)]', 'pair-order', 1],
    ['S1 (partitioned): 1\nS2: 1', 'unclear-label', 1],
    ['S1: 1 1\n1 3\nS2: 1', 'no-name', 2],
    ['S1: 1\nS2: 1\nS2: 1', 'given-twice', 3],
    [
      ['S1', 'S2', 'S3']
        .map((id) => `${id}: [{"term":1,"cmd":"a"},{"term":2,"cmd":"b"}]`)
        .join('\n'),
      'entries-as-objects',
      1,
    ],
    ['S1: []\nS2: [{Index:1 Term:1 Data:a} {Index:2 Term:1 Data:b}]', 'entries-as-objects', 2],
    ['S1: [Entry(term=1, index=1)]', 'entries-as-objects', 1],
    [JSON.stringify({ S1: [{ index: 1, term: 1 }] }, null, 2), 'entries-as-objects', 3],
    ['S0: 1\nS1: 1\nS2: 1\nleader: S3', 'unknown-server', 4],
    ['1 1 2 | 4\n1 1 | 4', 'other-columns', 1],
  ])('rejects invalid input %#', (text, kind, line) => {
    expect(read(text)).toMatchObject({ kind, ...(line && { line }) });
  });

  it.each([
    'S1: 1 1\nS2: 1\nS3: 1\nnextIndex: 1',
    'S1: 1 1\nS2: 1\nS3: 1\nThe leader is S3',
    '1 1\n1\n1\nAssume S2 fails',
    'S1: 1 1 old leader\nS2: 1\nS3: 1',
    'Assume Node 2 is down\n1 1|1|1',
    '1 1|1|1\nWho wins if S2 is down?',
    'Servers: 5\nS1: 1 1\nS2: 1\nS3: 1',
  ])('reads the logs in %j, and asks about the rest', (text) => {
    expect(read(text)).toEqual(['1 1 | 1 | 1', 'unread']);
  });

  it.each(Object.entries(logAnswerWords))(
    'parses the examples in its own error messages (%s)',
    (_, { texts }) => {
      const examples = Object.values(texts).flatMap(
        (text) => /(?:as in |例如)“(.*?\d.*?)”/.exec(text)?.[1] ?? [],
      );
      expect(examples.length).toBeGreaterThan(10);
      for (const example of examples)
        expect(
          parseLogs(/^(?:leader|current)/.test(example) ? `1 | ${example}` : example),
        ).toHaveProperty('question');
    },
  );

  it('parses any three short logs as a script would print them', { tags: 'slow' }, () => {
    const all = [[], [1], [1, 1], [1, 2], [2, 3], [1, 2, 3]];
    for (const logs of cross(cross(all, all), all, (pair, last) => [...pair, last])) {
      const lines = [' ', '\t', ','].map((gap) =>
        logs.map((log) => log.join(gap) || '-').join('\n'),
      );
      for (const text of [...lines, JSON.stringify(logs), JSON.stringify(logs, null, 2)])
        expect({ ...questionOf(text), unread: undefined }).toEqual({ logs });
    }
  });

  it('reads back every question that formatLogs writes', async () => {
    const term = fc.integer({ min: 1, max: 99 });
    const questions = fc.integer({ min: 3, max: 7 }).chain((size) => {
      const server = fc.nat(size - 1);
      const each = { minLength: size, maxLength: size };
      return fc.record(
        {
          logs: fc.array(fc.array(term, { maxLength: 3 }), each),
          currentTerms: fc.oneof(term, fc.array(term, each)),
          leader: server,
          crashed: fc.uniqueArray(server, { minLength: 1, maxLength: 3 }),
        },
        { requiredKeys: ['logs'] },
      );
    });
    await fc.assert(
      fc.property(questions, (question) => {
        expect(questionOf(formatLogs(question))).toEqual(question);
      }),
      { seed: 1 },
    );
  });
});
