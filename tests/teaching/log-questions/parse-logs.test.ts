import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatLogs, parseLogs } from '../../../src/teaching/log-questions/parse-logs.js';
import { questionOf } from './ask.js';

function read(text: string) {
  const parsed = parseLogs(text);
  if ('problem' in parsed) return parsed.problem;
  return [formatLogs(parsed.question), ...parsed.notes.map(({ kind }) => kind)];
}

describe('parseLogs', () => {
  it.each([
    '1 1 2 | 1 1 | 1 3',
    '1,1,2; 1,1; 1,3',
    '1, 1, 2\n1, 1\n1, 3\n',
    'S1: 1 1 2\nS2: 1 1\nS3: 1 3',
    'S1: 1 1 2, S2: 1 1, S3: 1 3',
    'Server 1 1 1 2\nServer 2 1 1\nServer 3 1 3',
    '(a) 1 1 2\n\n(b) 1 1\n(c) 1 3',
    'a) 1 1 2\nb) 1 1\nc) 1 3',
    '1. 1 1 2\n2. 1 1\n3. 1 3',
    'Alice: 1 1 2\nBob: 1 1\nCarol: 1 3',
    '\t1\t1\t2\n\t1\t1\t\n\t1\t3\t',
    '\uFEFF"S1";1;1;2\r\n"S2";1;1;\r\n"S3";1.0;3.0;\r\n;;;\r\n',
    'Ｓ１：１　１　２｜１，１｜１、３',
    '[[1, 1, 2], [1, 1], [1, 3]]',
    'S1 = [1, 1, 2]\nS2 = [1, 1]\nS3 = [1, 3]',
    '1 1 2 | 1 1\n1 3',
    '```text\n**S1** 1 1 2\n**S2** 1 1\n**S3** 1 3\n```',
    '1 1 2\n1 1 -\n1 3 -',
  ])('reads %j without a note', (text) => {
    expect(read(text)).toEqual(['1 1 2 | 1 1 | 1 3']);
  });

  it.each([
    ['112|11|13', 'read-as-digits'],
    ['log index 1 2 3\n1 1 2\n1 1\n1 3', 'header-skipped'],
    ['\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t3\t', 'header-skipped'],
    ['1 2 3 4\n1 1 2\n1 1\n1 3', 'header-skipped'],
    ['server,1,2,3\n1,1,1,2\n2,1,1,\n3,1,3,', 'header-skipped'],
    [
      '| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | 3 | |',
      'header-skipped',
    ],
    ['Figure 7\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['A quiz\n1 1 2 | 1 1 | 1 3', 'line-skipped'],
    ['Logs:\n1 1 2\n1 1\n1 3', 'line-skipped'],
    ['1,1,2\n,,\n1,1,\n1,3,', 'empty-row-skipped'],
    ['S0: 1 1 2\nS1: 1 1\nS2: 1 3', 'renumbered'],
  ])('reads %j with the note %s', (text, note) => {
    expect(read(text)).toEqual(['1 1 2 | 1 1 | 1 3', note]);
  });

  it.each([
    ['10 11 | 10 | -', '10 11 | 10, | -', 'read-as-one-term'],
    ['11 12 | 11 | -', '11 12 | 11, | -', 'read-as-one-term'],
    ['1 2 3\n1 2\n1', '1 2 3 | 1 2 | 1', 'header-kept'],
    ['1 1 2', '1 1 2 | - | -', 'completed'],
  ])('reads %j as %s, and says so', (text, ...expected) => {
    expect(read(text)).toEqual(expected);
  });

  it.each([
    '1 | - | 2',
    '1||2',
    'S1: 1\nS2:\nS3: 2',
    '[[1],[],[2]]',
    '1\nempty\n2',
    '1\n-\n2',
    'S1,1\nS2,\nS3,2',
  ])('finds the empty log in %j', (text) => {
    expect(read(text)).toEqual(['1 | - | 2']);
  });

  it.each([
    'S1 (leader, term 4): 1 2\nS2 (crashed): 1\nS3: 1',
    'leader for term 4  1 2\n(a) crashed 1\n(b) 1',
    'term 4\nleader: S1\n1 2 | 1 | 1\ncrashed: S2',
    'term 4 | 1 2 | 1 | 1 | leader S1 | down S2',
  ])('finds the term, the leader and the crashed server in %j', (text) => {
    expect(read(text)).toEqual(['1 2 | 1 | 1 | currentTerm: 4 | leader: S1 | crashed: S2']);
  });

  it.each([
    [' \n', { kind: 'no-logs' }],
    ['1 '.repeat(3000), { kind: 'text-too-long' }],
    ['1|1|1|1|1|1|1|1', { kind: 'too-many-servers', count: 8 }],
    ['1 '.repeat(21), { kind: 'too-many-entries', server: 0, count: 21 }],
    ['1 | 1 31', { kind: 'not-a-term', server: 1, index: 2, text: '31' }],
    ['0 1', { kind: 'not-a-term', server: 0, index: 1, text: '0' }],
    ['1.5 2', { kind: 'not-a-term', server: 0, index: 1, text: '1.5' }],
    ['S1: 1 x 2', { kind: 'not-a-term', server: 0, index: 2, text: 'x' }],
    ['1 1 _ 2', { kind: 'hole', server: 0, index: 3 }],
    ['11_2', { kind: 'hole', server: 0, index: 3 }],
    ['1\t1\t2\n1\t\t2', { kind: 'hole', server: 1, index: 2 }],
    ['S1,1,1\nS2,,1', { kind: 'hole', server: 1, index: 1 }],
    ['1|1|1|currentTerms 1 2', { kind: 'bad-current-terms' }],
    ['S1: 1\nS2 (term 2): 1\nS3: 1', { kind: 'bad-current-terms' }],
    ['1|1|1|leader S4', { kind: 'unknown-server', text: 'S4' }],
    ['leader 1\nleader 1', { kind: 'two-leaders' }],
  ])('refuses bad text number %#', (text, problem) => {
    expect(read(text)).toEqual(problem);
  });

  it('reads back every question that formatLogs writes', () => {
    const term = fc.integer({ min: 1, max: 30 });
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
    fc.assert(
      fc.property(questions, (question) => {
        expect(questionOf(formatLogs(question))).toEqual(question);
      }),
      { seed: 1 },
    );
  });
});
