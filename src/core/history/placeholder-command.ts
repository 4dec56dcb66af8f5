/**
 * Generates the command for an entry that is given only by its term. It depends only on the index and term, as Log
 * Matching requires (§5.3).
 */
export const placeholderCommandFor = (index: number, term: number): string =>
  `SET k${index} = ${term}`;
