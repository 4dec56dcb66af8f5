/** True if sweeps run at their full size, and slow checks in all their variants (see tests/README.md). */
export const IS_SOAK = process.env['SOAK'] !== undefined;

/** Returns the size of a sweep, which is a small sample except in a soak. */
export const sampleSize = (sample: number, full: number): number => (IS_SOAK ? full : sample);

/** Returns the number of random runs in a sweep, as `sampleSize` does. `RUNS=…` sets another number. */
export const runCount = (sample: number, full: number): number =>
  Number(process.env['RUNS'] ?? sampleSize(sample, full));

/** A slow check runs in only the first of its window sizes and languages, except in a soak. */
export const firstUnlessSoak = <Variant>(variants: readonly Variant[]): readonly Variant[] =>
  IS_SOAK ? variants : variants.slice(0, 1);

/**
 * Deals items out to several variants of a check, such as its window sizes, and returns the share of the variant with
 * this index. No share is empty unless the list is. In a soak, each variant gets all items.
 */
export const shareUnlessSoak = <Item>(
  items: readonly Item[],
  index: number,
  shares: number,
): readonly Item[] =>
  IS_SOAK ? items : items.filter((_, i) => i % shares === index % Math.min(shares, items.length));
