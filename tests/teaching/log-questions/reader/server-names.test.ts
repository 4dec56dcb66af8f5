import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs, questionOf, summarizeReading } from '../ask.js';

const LOGS = ['1 1 2', '1', '1 1', '1 1 2 2', '1 1 2 3'];

/** Each form has a heading and a row, in which N is the server's number, R the row's number and LOG the log. */
describe.each([
  ['Voter,Log', 'SN,LOG'],
  ['投票者,日志', 'SN,LOG'],
  ['#,Who,Log', 'R,SN,LOG'],
  ['Zone,Log,Who', 'F,LOG,SN'],
  ['Rack,Log,Who', 'rackR,LOG,SN'],
  ['Time,Who,Log', '10:0R,SN,LOG'],
  ['Server,Log', 'SN @10.0.0.N:80,LOG'],
  ['', 't=R00 SN log=[LOG]'],
  ['', 't=R00 [node N] log=[LOG]'],
  ['', 'votedFor=2 SN log=[LOG]'],
  ['', 'step=R voter=N log=[LOG]'],
  ['', 'disk=up log=[LOG] name=SN'],
  ['', 'LOG # server N'],
  ['', 'R: LOG <- server N'],
  ['', 'Log of SN\nLOG'],
  ['', 'raft-cluster-east-node-N: LOG'],
])('Rows under %j of the form %j', (heading, form) => {
  const write = (...servers: readonly number[]): string =>
    servers
      .map((n, i) =>
        form
          .replaceAll('N', `${n}`)
          .replace('R', `${i + 1}`)
          .replace('LOG', LOGS[i]!),
      )
      .reduce((text, row) => `${text}\n${row}`, heading);

  it('keep their servers in any order', () => {
    expect(formatLogs(questionOf(write(3, 1, 2)))).toBe('1 | 1 1 | 1 1 2');
    expect(questionOf(write(0, 1, 2)).names?.map((name) => name.at(-1))).toEqual(['0', '1', '2']);
  });

  it.each([[[1, 2, 3, 1, 2]], [[1, 1, 1]]])('are refused if the servers are %j', (servers) => {
    expect(parseLogs(write(...servers))).toMatchObject({ problem: { kind: 'given-twice' } });
  });
});

it.each([
  ['S3: 1 2\n1\n1 1', 'no-name in line 2'],
  ['S2: 1 2\nfollower: 1\nfollower: 1 1', 'no-name in line 2'],
  ['S2: 1\nS2: 1 1\nS3: 1 2', 'given-twice in line 2'],
  ['n3: 1\nn1: 1\nn2: 1\ncrashed: S1', 'unknown-server in line 4'],
])('%j is refused, because numbering its rows would contradict it', (text, problem) => {
  expect(summarizeReading(text)).toBe(problem);
});

it.each([
  'Log,Voted for\n1 2,S3\n1,S1\n1 1,S2',
  'Log,Leader\n1 2,S1\n1,S1\n1 1,S1',
  'Log,Notes\n1 2,ahead of S2\n1,behind S1\n1 1,behind S1',
  '1 2 <- S3 lacks this\n1\n1 1',
  'Can S2 beat S1 and S3?\n1 2\n1\n1 1',
])('The rows of %j are numbered in order, because it only refers to servers', (text) => {
  const { logs, names } = questionOf(text);
  expect([logs, names]).toEqual([[[1, 2], [1], [1, 1]], undefined]);
});
