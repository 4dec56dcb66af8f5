/** Items of the same kind that are closer together than this many px would cover each other. */
const MIN_DISTANCE_PX = 3;

/** Keeps one of the items of a kind that lie at the same place, so that drawing a long run takes no longer than a short one. */
export function thinOut<Item>(
  items: readonly Item[],
  placeOf: (item: Item) => readonly [x: number, kind: string],
): readonly Item[] {
  const taken = new Set<string>();
  return items.filter((item) => {
    const [x, kind] = placeOf(item);
    const key = `${Math.floor(x / MIN_DISTANCE_PX)} ${kind}`;
    return !taken.has(key) && taken.add(key);
  });
}
