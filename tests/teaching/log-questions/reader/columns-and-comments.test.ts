import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';

describe('A heading that names columns', () => {
  it.each([
    '| Node | lastLogIndex | lastLogTerm |\n|---|---|---|\n| S1 | 3 | 2 |\n| S2 | 2 | 2 |\n| S3 | 4 | 1 |',
    'Node\tlastLogIndex\tlastLogTerm\nS1\t3\t2\nS2\t2\t2\nS3\t4\t1',
    'Node,lastLogIndex,lastLogTerm\nS1,3,2\nS2,2,2\nS3,4,1',
    'Node lastLogIndex lastLogTerm\nS1 3 2\nS2 2 2\nS3 4 1',
  ])('is refused if none of them holds logs, as in %j', (text) => {
    expect(parseLogs(text)).toEqual({ problem: { kind: 'no-log-column' } });
  });

  it.each([
    [
      '| Server | Log | Last index |\n|---|---|---|\n| S1 | 1, 1, 2 | 3 |\n| S2 | 1 | 1 |\n| S3 | | 0 |',
      ['Last index'],
    ],
    ['Server\tcurrentTerm\tLog\tPort\nS1\t4\t1 1 2\t8001\nS2\t4\t1\t8002\nS3\t4\t\t8003', ['Port']],
    ['Server;Log;Last index\nS1;1,1,2;3\nS2;1;1\nS3;;0', ['Last index']],
    ['Server,Log,Last index\nS1,1 1 2,3\nS2,1,1\nS3,,0', ['Last index']],
    ['| 服务器 | 日志 | 长度 |\n| S1 | 1 1 2 | 3 |\n| S2 | 1 | 1 |\n| S3 | - | 0 |', ['长度']],
  ])('is read by its column of logs in %j', (text, columns) => {
    expect(parseLogs(text)).toMatchObject({
      question: { logs: [[1, 1, 2], [1], []] },
      notes: [{ kind: 'columns-skipped', columns }],
    });
  });

  it.each([
    'Server,Log,Last index\nS1,1,1,2,3\nS2,1,1\nS3,1,1',
    '| Server | Log | Log |\n| S1 | 1 1 | 1 2 |\n| S2 | 1 | 1 |\n| S3 | 1 | 1 |',
  ])('is refused if the log is unclear in %j', (text) => {
    expect(parseLogs(text)).toHaveProperty('problem');
  });
});

it.each([
  'S1: 1 1 2\nS2: 1 1 2\nS3: 1 1\nleader: S3',
  'Ann: 1 1 2\nBob: 1 1\nCy: 1',
  '1 1 2\n1 1\n1\ncurrentTerm: 4',
  'S1: 1 1 2\nS2: 1 ? 2\nS3: 1',
])('reads %j behind # as behind //', (text) => {
  const [hash, slashes] = ['# ', '// '].map((mark) => parseLogs(text.replaceAll(/^/gm, mark)));
  const answerOf = (parsed = hash!) =>
    'problem' in parsed ? parsed.problem.kind : parsed.question;
  expect(answerOf(hash)).toEqual(answerOf(slashes));
  expect(answerOf(hash)).toEqual(answerOf(parseLogs(text)));
});
