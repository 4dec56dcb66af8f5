/** True if slow checks run in all their variants, such as every window and language (see tests/README.md). */
export const IS_SOAK = process.env['SOAK'] !== undefined;

/** A slow check runs in only the first of its window sizes and languages, except in a soak. */
export const firstUnlessSoak = <Variant>(variants: readonly Variant[]): readonly Variant[] =>
  IS_SOAK ? variants : variants.slice(0, 1);
