import { expect, it } from 'vitest';
import { formatFactTitle } from '../../src/i18n/format-headlines.js';
import { languages } from '../support/languages.js';
import { factPattern, situationPattern, words } from '../support/words.js';

it('factPattern matches a headline by its key and any given values', () => {
  const fact = { kind: 'applied', rule: 'all-servers-1', node: 'S2', from: 0, to: 3 } as const;
  const title = formatFactTitle(words.page.facts, fact);
  expect(title).toMatch(factPattern('applies'));
  expect(title).toMatch(factPattern('applies', { node: 'S2' }));
  expect(title).not.toMatch(factPattern('applies', { node: 'S3' }));
});

it('situationPattern matches a headline by its key', () => {
  expect(languages.en.facts.texts.leaderless).toMatch(situationPattern('leaderless'));
});
