/**
 * The first integer from `from` on that satisfies `predicate`, or `end` if none does. Once the predicate holds, it must
 * hold for all later integers.
 */
export function binarySearch(
  from: number,
  end: number,
  predicate: (index: number) => boolean,
): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
