/** Returns a quantile of the values. `fraction` ranges from 0 (the minimum) to 1 (the maximum). */
export function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.round(fraction * (values.length - 1))] ?? 0;
}

export function msBetweenCalls(calls: readonly { readonly at: number }[]): number[] {
  return calls.slice(1).map(({ at }, i) => at - (calls[i]?.at ?? at));
}
