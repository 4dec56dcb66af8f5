import { expect, it } from 'vitest';
import {
  effectiveStoryFilter,
  type StoryFilter,
} from '../../../src/teaching/story/story-filter.js';
import { toLetteredStops } from '../../../src/teaching/scenarios/story-items.js';

it('Marks become stops in the order of their times, one for each time', () => {
  expect(toLetteredStops({ b: 20, a: 10, c: 20 })).toMatchObject([
    { name: '(a)', number: 1 },
    { name: '(b)', number: 2 },
  ]);
});

it.each([
  ['S2', 'S2'],
  ['S4', null],
])('Story’s filter for %s becomes one for %j in a cluster of three', (node, kept) => {
  const picked = { scope: 'main', node } as StoryFilter;
  expect(effectiveStoryFilter(picked, false, ['S1', 'S2', 'S3']).node).toBe(kept);
});
