import { expect, it } from 'vitest';
import { lines } from '../../../src/core/edits/lines.js';
import { PROCEDURES } from '../../../src/teaching/explain/figure-2.js';
import { PLACES } from '../../../src/app/features/pseudocode/places.js';

it('every line of Figure 2 can be edited beside its pseudocode', () => {
  const places = Object.entries(PLACES).flatMap(([id, texts]) =>
    Object.entries(texts).map(([text, names]) => ({ id, text, names })),
  );
  const missing = places.filter(
    ({ id, text }) =>
      !PROCEDURES.some((one) => one.id === id && one.lines.some((line) => line.text === text)),
  );
  expect(missing).toEqual([]);
  expect(new Set(places.flatMap(({ names }) => names))).toEqual(new Set(Object.keys(lines)));
});
