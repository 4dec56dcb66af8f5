type Group<T> = readonly [T, ...T[]];

/** Groups the items that have the same key, in the order of their first items. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): readonly Group<T>[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

/** Returns the first item with the most frequent key, or undefined if there are no items. */
export const findMostFrequent = <T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): T | undefined => groupBy(items, keyOf).toSorted((a, b) => b.length - a.length)[0]?.[0];
