/**
 * Stateless randomness: each value is a function of the run's seed and of its purpose. No world holds a generator, and
 * an extra event on one link does not change what happens on another.
 *
 * The mixing steps are those of MurmurHash3 (32 bit).
 */
export const RandomPurpose = {
  electionTimeout: 1,
  latency: 2,
  loss: 3,
  duplicate: 4,
  weather: 5,
  exercise: 6,
  trialShift: 7,
  trialSeeds: 8,
} as const;
export type RandomPurpose = (typeof RandomPurpose)[keyof typeof RandomPurpose];

/** Returns a pseudorandom number in [0, 1). Equal arguments give equal values on every machine. */
export function seededRandom(
  seed: number,
  purpose: RandomPurpose,
  a: number,
  b: number,
  time: number,
): number {
  let hash = mix(seed, purpose);
  hash = mix(hash, a);
  hash = mix(hash, b);
  hash = mix(hash, time);
  hash ^= hash >>> 16;
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0xc2b2ae35);
  hash ^= hash >>> 16;
  return (hash >>> 0) / 2 ** 32;
}

function mix(hash: number, value: number): number {
  let k = Math.imul(value, 0xcc9e2d51);
  k = (k << 15) | (k >>> 17);
  const h = hash ^ Math.imul(k, 0x1b873593);
  return (Math.imul((h << 13) | (h >>> 19), 5) + 0xe6546b64) | 0;
}

/** Maps a random value from 0 to 1 to an integer between `min` and `max`, both included. */
export function scaleToIntegerRange([min, max]: readonly [number, number], random: number): number {
  return min + Math.floor(random * (max - min + 1));
}
