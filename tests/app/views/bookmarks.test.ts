import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { spread } from '../../../src/app/diagrams/timeline/layout.js';

it('Bookmarks keep their positions when they have room', () => {
  expect(spread([40, 100, 130], 24, 500)).toEqual([40, 100, 130]);
});

it('Crowded bookmarks never overlap or pass the right edge', () => {
  const places = fc.array(fc.integer({ min: 0, max: 400 }), { minLength: 1, maxLength: 12 });
  fc.assert(
    fc.property(places, (times) => {
      const found = spread(
        times.toSorted((a, b) => a - b),
        24,
        400,
      );
      found.forEach((at, i) => expect(at - (found[i - 1] ?? -Infinity)).toBeGreaterThanOrEqual(24));
      expect(found.at(-1)).toBeLessThanOrEqual(400 - 12);
    }),
  );
});
