/*
 * `headline-examples.txt` shows a headline for every reason, in both languages. After changing a reason, run this test with
 * `-u`, and read the changed lines aloud.
 */
import { beforeAll, expect, it } from 'vitest';
import { splitSentences } from '../../src/app/diagrams/headline/headline-text.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { enReasons } from '../../src/i18n/en/reasons.js';
import { findAllExamples, type Examples } from './headline-examples.js';

/** About 25 words, with room for a few lists of servers. */
const MAX_WORDS = 30;

let examples: Examples;
beforeAll(() => {
  examples = findAllExamples();
}, 0);

it('has an example of every reason', () => {
  expect(Object.keys(enReasons).filter((kind) => !examples.has(kind))).toEqual([]);
});

it('shows the current text of every example', async () => {
  const blocks = [...new Set([...Object.keys(enReasons), ...examples.keys()])].flatMap((kind) => {
    const example = examples.get(kind);
    if (example === undefined) return [];
    const lines = [en, zh]
      .map(example.headlineIn)
      .map(({ title, why }) => `${title}\n    ${why}\n`);
    return `[${kind}] ${example.source}\n${lines.join('')}`;
  });
  await expect(blocks.join('\n')).toMatchFileSnapshot('headline-examples.txt');
});

it('has at most two sentences and about 25 words in each reason', () => {
  const tooLong = [...examples.values()]
    .flatMap(({ headlineIn }) => [en, zh].map((words) => headlineIn(words).why ?? ''))
    .filter(
      (why) =>
        splitSentences(why).length > 2 ||
        (/\p{sc=Han}/u.test(why) ? 0 : why.split(/\s/).length) > MAX_WORDS,
    );
  expect(tooLong).toEqual([]);
});
