/**
 * Returns the index of each current item among the earlier items, or -1. Each earlier item is used once, and a match
 * under an earlier rule takes precedence.
 */
export function pairUp<Item>(
  current: readonly Item[],
  earlier: readonly Item[],
  rules: readonly ((now: Item, before: Item) => boolean)[],
): readonly number[] {
  const indexes = current.map(() => -1);
  const unused = new Set(earlier.keys());
  for (const matches of rules)
    for (const [i, now] of current.entries()) {
      if (indexes[i] !== -1) continue;
      const index = earlier.findIndex((before, j) => unused.has(j) && matches(now, before));
      indexes[i] = index;
      unused.delete(index);
    }
  return indexes;
}
