import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { withNonBreakingPhrases } from '../../../src/app/ui/non-breaking-phrases.js';

const marked = (text: string) =>
  renderToStaticMarkup(withNonBreakingPhrases(text)).replaceAll(/<\/?span[^>]*>/g, '|');

it.each([
  ['S1 leads term 12.', 'S1 leads |term 12|.'],
  ['All have x = 2 after 1,103 ms', 'All have |x = 2| after |1,103 ms|'],
  ['150 毫秒后 x += 1', '|150 毫秒|后 |x += 1|'],
  ['S1 赢得任期 3 的选举', 'S1 赢得|任期 3| 的选举'],
])('prevents a line break between a word and its number: %s', (text, expected) => {
  expect(marked(text)).toBe(expected);
});
