import { describe, expect, it } from 'vitest';
import {
  seededRandom,
  RandomPurpose,
  scaleToIntegerRange,
} from '../../../src/core/simulation/random.js';

const samples = Array.from({ length: 20_000 }, (_, time) =>
  seededRandom(7, RandomPurpose.loss, 0, 1, time),
);

describe('a seeded random value', () => {
  it('is the same for the same arguments', () => {
    expect(seededRandom(1, RandomPurpose.latency, 2, 3, 400)).toBe(
      seededRandom(1, RandomPurpose.latency, 2, 3, 400),
    );
  });

  it('changes with each argument', () => {
    const draws = [
      seededRandom(1, RandomPurpose.latency, 2, 3, 400),
      seededRandom(2, RandomPurpose.latency, 2, 3, 400),
      seededRandom(1, RandomPurpose.loss, 2, 3, 400),
      seededRandom(1, RandomPurpose.latency, 3, 2, 400),
      seededRandom(1, RandomPurpose.latency, 2, 4, 400),
      seededRandom(1, RandomPurpose.latency, 2, 3, 401),
    ];
    expect(new Set(draws).size).toBe(draws.length);
  });

  it('is uniformly distributed from 0 to below 1', { tags: 'slow' }, () => {
    const tenths = Array.from({ length: 10 }, () => 0);
    for (const sample of samples) {
      expect(sample >= 0 && sample < 1).toBe(true);
      tenths[Math.floor(sample * 10)]! += 1;
    }
    // 2000 are expected; 200 is more than four standard deviations.
    for (const count of tenths) expect(Math.abs(count - 2000)).toBeLessThan(200);
  });
});

describe('scaling to an integer range', () => {
  it.each([
    [0, 5],
    [0.5, 6],
    [0.999_999, 7],
  ])('maps %d to %i in the range 5 to 7', (sample, number) => {
    expect(scaleToIntegerRange([5, 7], sample)).toBe(number);
  });

  it('returns the only integer of a range of one', () => {
    expect(scaleToIntegerRange([9, 9], 0.7)).toBe(9);
  });

  it('reaches every integer of the range, including both ends', () => {
    expect(
      [...new Set(samples.map((sample) => scaleToIntegerRange([5, 20], sample)))].toSorted(
        (a, b) => a - b,
      ),
    ).toEqual(Array.from({ length: 16 }, (_, i) => i + 5));
  });
});
