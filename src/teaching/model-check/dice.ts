/** A seeded source of random choices (Mulberry32). The same seed gives the same choices on every machine. */
export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** Returns a number from `min` (included) to `max` (excluded). */
  between(min: number, max: number): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return min + ((max - min) * ((mixed ^ (mixed >>> 14)) >>> 0)) / 2 ** 32;
  }

  /** Returns true with the given probability. */
  chance(probability: number): boolean {
    return this.between(0, 1) < probability;
  }

  /** Returns a whole number from 0 to `count - 1`. */
  below(count: number): number {
    return Math.floor(this.between(0, count));
  }

  /** Returns one of the items, or undefined if there are none. */
  pick<T>(items: readonly [T, ...T[]]): T;
  pick<T>(items: readonly T[]): T | undefined;
  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  /** Returns one of the items, with a probability in proportion to its weight. */
  pickWeighted<T>(items: readonly T[], weights: readonly number[]): T | undefined {
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let drawn = this.between(0, total);
    return items[weights.findIndex((weight) => (drawn -= weight) <= 0)];
  }
}
