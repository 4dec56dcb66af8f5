import { describe, expect, it } from 'vitest';
import {
  findRelatedRequests,
  isAnsweredAtOnce,
  type ClientInterval,
} from '../../../src/teaching/explain/client-intervals.js';

const DONE = { index: 1, term: 1, result: null };
const WRITE = {
  call: 1,
  node: 'S1',
  command: 'SET x = 1',
  from: 0,
  to: 10,
  answer: DONE,
  isStale: false,
};
const READ = { ...WRITE, call: 2, command: 'GET x', from: 10, to: 20 };

describe('A read that begins at 10 ms', () => {
  it.each([
    ['a write of its key that has just ended', {}, true],
    ['a write of another key that has just ended', { command: 'SET y = 1' }, false],
    ['a write of its key that has failed', { answer: { error: 'not-leader' } }, false],
    ['an earlier read of its key', { command: 'GET x' }, false],
    ['any request that is still open', { command: 'SET y = 1', to: 11 }, true],
  ])('is related to %s, or not', (_, changes, isRelated) => {
    const other = { ...WRITE, ...changes } as ClientInterval;
    expect(findRelatedRequests(READ, [other, READ])).toEqual(isRelated ? [other] : []);
  });
});

it('A request is answered at once only if it has an answer and took no time', () => {
  expect(isAnsweredAtOnce({ ...READ, to: 10 })).toBe(true);
  expect(isAnsweredAtOnce({ ...READ, to: 10, answer: null })).toBe(false);
  expect(isAnsweredAtOnce(READ)).toBe(false);
});
