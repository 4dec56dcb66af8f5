import { expect, it } from 'vitest';
import { findSimilarName, formatUntrustedName } from '../../../src/core/history/did-you-mean.js';
import {
  booleanValidator,
  optionalFieldsValidator,
} from '../../../src/core/history/json-validators.js';
import { tryValidate } from '../../../src/core/history/validation.js';

it('A name from a file is cut off only beyond 40 characters', () => {
  const longest = 'x'.repeat(40);
  expect(formatUntrustedName(longest)).toBe(longest);
  expect(formatUntrustedName(`${longest}y`)).toBe(`"${longest}…"`);
  expect(formatUntrustedName(` ${longest.slice(1)}`)).toBe(`" ${longest.slice(1)}"`);
});

it.each([
  [{ apple: true }, ['paused']],
  [{ apple: true, pear: true }, [null, null]],
])('For the unknown fields of %j, the only absent field is suggested as %j', (value, names) => {
  const validate = optionalFieldsValidator({ paused: booleanValidator });
  const result = tryValidate((ctx) => validate(value, '', ctx));
  expect(result).toMatchObject({ ignored: names.map((nearest) => ({ nearest })) });
});

it.each([
  ['ndoe', 'node'],
  ['Titel', 'title'],
  ['branch', 'branches'],
  ['note', 'node'],
  ['navy', null],
  ['author', null],
])('For %s, the suggested name is %s', (written, suggested) => {
  expect(findSimilarName(written, ['node', 'title', 'branches'])).toBe(suggested);
});
