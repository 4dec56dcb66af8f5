import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { runCount } from '../../../support/sample-size.js';
import { judgeReading, printCluster } from './printed-clusters.js';

/** Lists the printed clusters that are misread, or are refused although their entries are certain. */
const findFailures = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, seed) => printCluster(seed))
    .filter(
      (cluster) =>
        !['read', 'refused rightly'].includes(judgeReading(cluster, parseLogs(cluster.text))),
    )
    .map(({ text }) => text);

it('reads a sample of printed clusters, unless their entries are uncertain', () => {
  expect(findFailures(60)).toEqual([]);
});

it('reads many printed clusters, unless their entries are uncertain', { tags: 'slow' }, () => {
  expect(findFailures(runCount(2000, 10_000))).toEqual([]);
});

describe('A table with a column called Log', () => {
  it('reads the cells after Log as entries, and the other columns as settings', () => {
    expect(
      parseLogs('#,Role,Server,Term,Log,,\n1,leader,S3,3,1,1,3\n2,down,S1,2,1,2,\n3,,S2,1,,,'),
    ).toEqual({
      question: { logs: [[1, 2], [], [1, 1, 3]], currentTerms: [2, 1, 3], leader: 2, crashed: [0] },
      notes: [{ kind: 'columns-skipped', columns: ['#'] }],
    });
  });
});

it.each([
  'S1: 1\nS2, S3, S4: 1 2',
  'S1: 1\nS2 S3 S4: 1 2',
  'S1: 1\nS2 & S3 & S4: 1 2',
  'S1: 1\nS2/S3/S4 = [1, 2]',
  'S1: 1\nS2-S4: 1 2',
  'S1：1\nS2、S3和S4：1 2',
  'S1: 1\nS2, S3, and S4 (follower): 1 2',
  'S1: 1 | S2, S3, S4: 1 2',
  'S1: 1, S2, S3, S4: 1 2',
  'S2, S3: 1 2; S1: 1; S4: 1 2',
  '| S1 | 1 | |\n| S2, S3, S4 | 1 | 2 |',
  'Server,Term,Log\nS1,2,1\n"S2, S3, S4",2,"1,2"',
])('gives its log to each server that a row names in %j', (text) => {
  expect(parseLogs(text)).toMatchObject({ question: { logs: [[1], [1, 2], [1, 2], [1, 2]] } });
});

it.each([
  ['1 3 3\n2 3 3 4\n3 3 3 5', 'first-column-as-terms'],
  ['2 3 3\n3 3 3 4\n4 3 3 5', 'first-column-as-terms'],
  ['S1: 3 1 2\nS2: 3 1 2 2\nS3: 2 1', 'first-column-as-terms'],
  ['S1: (2, 4)\nS2: (2, 3)\nS3: (1, 2)', 'pairs-as-logs'],
])('warns that a number may not be a term in %j', (text, kind) => {
  expect(parseLogs(text)).toMatchObject({ notes: [{ kind }] });
});

it.each(['领导者：[1, 3]\n跟随者：[1, 2] （term 较旧）', 'S1: 1 1\nS2: 1 (slow)\nS3: 1'])(
  'reads %j in the same way without the space before its remark',
  (text) => {
    expect(parseLogs(text)).toHaveProperty('question');
    expect(parseLogs(text.replace(/ (?=[（(])/, ''))).toEqual(parseLogs(text));
  },
);
