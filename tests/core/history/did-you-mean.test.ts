import { expect, it } from 'vitest';
import { formatUntrustedName } from '../../../src/core/history/did-you-mean.js';

it('A name from a file is cut off only beyond 40 characters', () => {
  const longest = 'x'.repeat(40);
  expect(formatUntrustedName(longest)).toBe(longest);
  expect(formatUntrustedName(`${longest}y`)).toBe(`"${longest}…"`);
  expect(formatUntrustedName(` ${longest.slice(1)}`)).toBe(`" ${longest.slice(1)}"`);
});
