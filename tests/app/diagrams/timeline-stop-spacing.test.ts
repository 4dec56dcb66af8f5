import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { spreadWithoutOverlap } from '../../../src/app/diagrams/timeline/marker-placement.js';

it('Stops keep their positions when they have room', () => {
  expect(spreadWithoutOverlap([40, 100, 130], 24, 500)).toEqual([40, 100, 130]);
});

it('Crowded stops never overlap or pass the right edge', async () => {
  const arbitraryTimes = fc.array(fc.integer({ min: 0, max: 400 }), {
    minLength: 1,
    maxLength: 12,
  });
  await fc.assert(
    fc.property(arbitraryTimes, (times) => {
      const positions = spreadWithoutOverlap(
        times.toSorted((a, b) => a - b),
        24,
        400,
      );
      positions.forEach((at, i) =>
        expect(at - (positions[i - 1] ?? -Infinity)).toBeGreaterThanOrEqual(24),
      );
      expect(positions.at(-1)).toBeLessThanOrEqual(400 - 12);
    }),
  );
});
