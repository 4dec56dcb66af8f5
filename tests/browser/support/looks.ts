/** True if checks are repeated in every window and language (see CONTRIBUTING.md). */
export const IS_SOAK = process.env['SOAK'] !== undefined;

/** A slow check runs in only the first of its window sizes and languages, except in a soak. */
export const firstOrAll = <Look>(looks: readonly Look[]): readonly Look[] =>
  IS_SOAK ? looks : looks.slice(0, 1);
