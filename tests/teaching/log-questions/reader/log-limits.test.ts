import { describe, expect, it } from 'vitest';
import { findLogLimitViolation } from '../../../../src/teaching/log-questions/reader/log-limits.js';
import { LOG_QUESTION_LIMITS } from '../../../../src/teaching/log-questions/log-question.js';

const { maxEntries, maxNameLength, maxTerm } = LOG_QUESTION_LIMITS;
const problemWith = (changes: object) =>
  findLogLimitViolation({ logs: [[1], [1], [1]], ...changes })?.kind;

describe('A question about logs', () => {
  it.each([
    [
      'too-many-entries',
      maxEntries,
      (length: number) => ({ logs: [Array.from({ length }, () => 1), [], []] }),
    ],
    ['not-a-term', maxTerm, (term: number) => ({ logs: [[term], [], []] })],
    ['bad-current-terms', maxTerm, (currentTerms: number) => ({ currentTerms })],
    ['bad-name', maxNameLength, (length: number) => ({ names: ['x'.repeat(length), 'b', 'c'] })],
  ])('has the problem %s only beyond the limit of %i', (kind, limit, changesFor) => {
    expect(problemWith(changesFor(limit))).toBeUndefined();
    expect(problemWith(changesFor(limit + 1))).toBe(kind);
  });

  it('has no name with a comma, which separates names in a link', () => {
    expect(problemWith({ names: ['a,b', 'c', 'd'] })).toBe('bad-name');
  });
});
