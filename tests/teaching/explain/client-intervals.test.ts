import { expect, it } from 'vitest';
import { isAnsweredAtOnce } from '../../../src/teaching/explain/client-intervals.js';

const DONE = { index: 1, term: 1, result: null };
const READ = {
  call: 1,
  node: 'S1',
  command: 'GET x',
  from: 10,
  to: 20,
  answer: DONE,
  ms: 10,
  isStale: false,
};

it('A request is answered at once only if it has an answer and took no time', () => {
  expect(isAnsweredAtOnce({ ...READ, to: 10 })).toBe(true);
  expect(isAnsweredAtOnce({ ...READ, to: 10, answer: null })).toBe(false);
  expect(isAnsweredAtOnce(READ)).toBe(false);
});
