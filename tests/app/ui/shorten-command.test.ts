import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortenCommand } from '../../../src/app/ui/shorten-command.js';

const upTo = (length: number) => (text: string) => text.length <= length;

it.each([
  ['x=201', 5, 'x=201'],
  ['balance=250', 8, 'bal…=250'],
  ['balance=250', 4, '250'],
  ['balance+=250', 5, '+=250'],
  ['账户余额=一百万元', 8, '账户…=一百万元'],
  ['seat12=Alice', 11, 'se…12=Alice'],
  ['city=Amsterdam', 8, '…=Amste…'],
  ['balance=1234567', 6, 'bal…=…'],
  ['price=1234.50', 6, 'pri…=…'],
  ['get balance', 8, 'get bal…'],
  ['C1#12 x=201', 6, 'C1#12…'],
  ['C1#12 x=201', 5, '…'],
])('Shortening %s to %i characters gives %s', (text, max, short) => {
  expect(shortenCommand(text, upTo(max))).toBe(short);
});

it('A shortened command fits, and its value is whole or marked as cut outside a number', async () => {
  const word = fc.stringMatching(/^[ab12]{1,12}$/);
  await fc.assert(
    fc.property(word, word, fc.integer({ min: 3, max: 20 }), (key, value, max) => {
      const short = shortenCommand(`${key}=${value}`, upTo(max));
      const shown = short.split('=').at(-1)!;
      expect(short.length).toBeLessThanOrEqual(max);
      expect(shown).toMatch(value.length <= max ? new RegExp(`^${value}$`) : /…/);
      expect(value.match(/\d+/g) ?? []).toEqual(expect.arrayContaining(shown.match(/\d+/g) ?? []));
    }),
  );
});

it.each([
  ['accountA=100', 'accountB=100'],
  ['city=Springfield', 'city=Springdale'],
])('The rivals %s and %s stay different', (...rivals) => {
  const [a, b] = rivals.map((text) => shortenCommand(text, upTo(8), rivals));
  expect(a).not.toBe(b);
});
