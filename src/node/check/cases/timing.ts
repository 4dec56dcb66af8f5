/** Returns a quantile of the values. `fraction` ranges from 0 (the minimum) to 1 (the maximum). */
export function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.round(fraction * (values.length - 1))] ?? 0;
}

const ranksOf = (values: readonly number[]): number[] =>
  values.map((value) => values.filter((other) => other < value).length);

/** Spearman's correlation of two lists of equal length. It is 1 if their values are in the same order. */
export function rankCorrelation(first: readonly number[], second: readonly number[]): number {
  const ranks = ranksOf(second);
  const squares = ranksOf(first).reduce((sum, rank, i) => sum + (rank - (ranks[i] ?? 0)) ** 2, 0);
  return 1 - (6 * squares) / (first.length ** 3 - first.length);
}

export function msBetweenCalls(calls: readonly { readonly at: number }[]): number[] {
  return calls.slice(1).map(({ at }, i) => at - (calls[i]?.at ?? at));
}
