/**
 * Binary search for the first whole number from `from` on that satisfies `holds`, or `end` if none does. Once it holds,
 * it must hold for all later numbers.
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
