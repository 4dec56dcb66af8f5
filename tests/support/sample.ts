/*
 * `npm test` plays only a sample of the random runs and of the sweeps over scenarios, lessons and bugs. Every other
 * way to run the tests uses their full size.
 */
import { SEED } from './seed.js';

/** A check that needs all runs, such as "each sentence occurs in some run", uses `it.runIf(IS_FULL_SIZE)`. */
export const IS_FULL_SIZE = process.env['TEST_SIZE'] !== 'sample';

const STRIDE = IS_FULL_SIZE ? 1 : 25;

/** Returns how many random runs to play: all of them, or one in 25 in `npm test`. */
export function sampleSize(fullSize: number): number {
  return Math.ceil(fullSize / STRIDE);
}

/** Returns the cases to check: all of them, or every 25th in `npm test`. The seed chooses which, and at least one. */
export function sampleOf<T>(cases: Iterable<T>): readonly T[] {
  const all = [...cases];
  const first = Math.abs(SEED) % Math.min(STRIDE, all.length);
  return all.filter((_, i) => i % STRIDE === first);
}
