import { expect, it } from 'vitest';
import { findMostFrequent, groupBy } from '../../../src/core/util/group-by.js';

const letterOf = (item: string): string => item[0]!;

it('Groups keep the order in which their keys and items first appear', () => {
  expect(groupBy(['b1', 'a1', 'b2'], letterOf)).toEqual([['b1', 'b2'], ['a1']]);
});

it('The most frequent item is the first of the largest group, or of the earliest such group', () => {
  expect(findMostFrequent(['a1', 'b1', 'b2'], letterOf)).toBe('b1');
  expect(findMostFrequent(['a1', 'b1'], letterOf)).toBe('a1');
  expect(findMostFrequent([], letterOf)).toBeUndefined();
});
