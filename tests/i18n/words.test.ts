import { expect, it } from 'vitest';
import { languages } from '../support/languages.js';
import { caption, situation, words } from '../support/words.js';
import { tell } from '../../src/i18n/facts.js';

it('tests find a caption by its key, with the values that they know', () => {
  const fact = { kind: 'applied', rule: 'all-servers-1', node: 'S2', from: 0, to: 3 } as const;
  const { title } = tell(words.page.facts, fact);
  expect(title).toMatch(caption('applies'));
  expect(title).toMatch(caption('applies', { node: 'S2' }));
  expect(title).not.toMatch(caption('applies', { node: 'S3' }));
  expect(languages.en.facts.texts.leaderless).toMatch(situation('leaderless'));
});
