import { expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';

it.each([
  '// S1: 1 1 2\n// S2: 1 1\n// S3: 1 3',
  '\t//\tS1: 1 1 2\r\n\t//\tS2: 1 1\r\n\t//\r\n\t//\tS3: 1 3\r\n',
  '/// S1: 1 1 2\n/// S2: 1 1\n/// S3: 1 3',
  '# 1 1 2\n# 1 1\n# 1 3',
  '/**\n * S1: 1 1 2\n * S2: 1 1\n * S3: 1 3\n */',
  '/* S1: 1 1 2\n * S2: 1 1\n * S3: 1 3 */',
])('reads the logs in the comment %j', (text) => {
  expect(parseLogs(text)).toMatchObject({
    question: {
      logs: [
        [1, 1, 2],
        [1, 1],
        [1, 3],
      ],
    },
  });
});

it('asks about the marked lines if only some lines have a mark', () => {
  expect(parseLogs('// S1: 1 1 2\n// S2: 1 1\nS3: 1 3')).toMatchObject({
    question: { unread: [{ text: '// S1: 1 1 2' }, { text: '// S2: 1 1' }] },
  });
});

it('refuses the text if the marks may be the numbers of servers', () => {
  expect(parseLogs('#1 1 1 2\n#2 2 2\n#3 3 3')).toHaveProperty('problem');
});

it('keeps # as the label of an index row if the text can be read so', () => {
  const { question } = parseLogs('# 1 2 3 | S1: 1 1 2 | S2: 1 1 | S3: 1') as { question?: object };
  expect(question).toMatchObject({ logs: [[1, 1, 2], [1, 1], [1]] });
});

it('quotes the faulty line of a comment', () => {
  expect(parseLogs('// S1: 1 1\n// S2: 1 ? 2\n// S3: 1')).toMatchObject({
    problem: { kind: 'not-a-term', line: 2 },
  });
});

it('keeps a commented leader, whose line would otherwise be skipped as a title', () => {
  expect(parseLogs('# Leader: 1 1 2\n# S2: 1 1\n# S3: 1')).toEqual(
    parseLogs('Leader: 1 1 2\nS2: 1 1\nS3: 1'),
  );
});
