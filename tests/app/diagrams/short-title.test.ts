import { describe, expect, it } from 'vitest';
import { isShortTitle, withShortTitle } from '../../../src/app/diagrams/headline/short-title.js';
import { en } from '../../../src/i18n/en/words.js';

const filler = (words: number): string => ' word'.repeat(words);

it('A short title has at most 14 words, where two Chinese characters count as one', () => {
  expect([14, 15].map((words) => isShortTitle(filler(words)))).toEqual([true, false]);
  expect([28, 29].map((count) => isShortTitle('票'.repeat(count)))).toEqual([true, false]);
});

const headlineOf = (ids: readonly string[], words: number) =>
  withShortTitle(
    ({ facts: { grammar } }) => ({
      title: grammar.list(ids) + filler(words),
      why: `${grammar.list(['S7', 'S8', 'S9'])} wait.`,
    }),
    en,
  );

describe('A title that names servers', () => {
  const THREE = ['S1', 'S2', 'S3'];

  it('keeps the names while it is short', () => {
    expect(headlineOf(THREE, 10).title).toBe(`S1, S2 and S3${filler(10)}`);
  });

  it('counts three servers if it is too long, and names them in the text', () => {
    expect(headlineOf(THREE, 11)).toEqual({
      title: `3 servers${filler(11)}`,
      why: 'They are S1, S2 and S3. S7, S8 and S9 wait.',
    });
  });

  it('never counts two servers', () => {
    expect(headlineOf(['S1', 'S2'], 20).title).toBe(`S1 and S2${filler(20)}`);
  });
});
