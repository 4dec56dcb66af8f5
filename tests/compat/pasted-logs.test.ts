/*
 * Texts that a release read correctly. A new notation must not change their reading. Each line of pasted-logs.jsonl has
 * a text, its plain form, and the servers' names unless those are S1, S2 and so on. The readings are model-labelled.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseLogs } from '../../src/teaching/log-questions/reader/parse-logs.js';
import { formatLogs } from '../teaching/log-questions/ask.js';

type Sample = readonly [text: string, plain: string, names?: readonly string[]];

const SAMPLES = readFileSync('tests/compat/pasted-logs.jsonl', 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Sample);

function read([text]: Sample): Sample {
  const parsed = parseLogs(text);
  if ('problem' in parsed) return [text, parsed.problem.kind];
  const { question } = parsed;
  return question.names
    ? [text, formatLogs(question), question.names]
    : [text, formatLogs(question)];
}

it('still reads a sample of the texts that a release read', () => {
  const samples = SAMPLES.filter((_, i) => i % 40 === 0);
  expect(samples.map(read)).toEqual(samples);
});

it('still reads every text that a release read', { tags: 'slow' }, () => {
  expect(SAMPLES.map(read)).toEqual(SAMPLES);
});
