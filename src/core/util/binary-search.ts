/**
 * The first integer from `from` on that satisfies `predicate`, or `end` if none does. Once the predicate holds, it must
 * hold for all later integers.
 */
export function firstWhere(from: number, end: number, holds: (at: number) => boolean): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
