/** Like `range` in D3, whose module for arrays would add 1 kB to the page's first download. */
export function range(first: number, end?: number, step = 1): number[] {
  const [from, to] = end === undefined ? [0, first] : [first, end];
  return Array.from({ length: Math.ceil((to - from) / step) }, (_, i) => from + i * step);
}
