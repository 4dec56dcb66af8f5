interface Item<Value> {
  readonly key: string;
  readonly value: Value;
  /** The key's position in insertion order. */
  readonly order: number;
}

/** A hash trie: a few items, or one child for each value of the next hexadecimal digit of their keys' hashes. */
type Trie<Value> = readonly Item<Value>[] | { readonly children: readonly Trie<Value>[] };

const BITS_PER_LEVEL = 4;
const CHILDREN = 2 ** BITS_PER_LEVEL;
const HASH_BITS = 32;

/** The maximum number of items in a leaf. A larger leaf is split, unless all bits of the hash are used. */
const MAX_LIST_LENGTH = 8;

/**
 * An immutable map with string keys. A change copies only the path to its key, so it takes logarithmic time, and all
 * versions share the rest.
 */
export class PersistentMap<Value> {
  static readonly empty = new PersistentMap<never>([], 0, 0);

  readonly size: number;
  readonly #root: Trie<Value>;
  readonly #nextOrder: number;

  private constructor(root: Trie<Value>, size: number, nextOrder: number) {
    this.#root = root;
    this.size = size;
    this.#nextOrder = nextOrder;
  }

  static of<Value>(record: Readonly<Record<string, Value>>): PersistentMap<Value> {
    const items = Object.entries(record).map(([key, value], order) => ({ key, value, order }));
    return new PersistentMap(buildTrie(items, 0), items.length, items.length);
  }

  get(key: string): Value | undefined {
    return this.#find(key, hashOf(key))?.value;
  }

  set(key: string, value: Value): PersistentMap<Value> {
    const hash = hashOf(key);
    const old = this.#find(key, hash);
    const item = { key, value, order: old?.order ?? this.#nextOrder };
    const root = changeList(this.#root, hash, 0, (items) =>
      old === undefined ? items.concat(item) : items.with(items.indexOf(old), item),
    );
    return new PersistentMap(root, this.size + (old === undefined ? 1 : 0), this.#nextOrder + 1);
  }

  delete(key: string): PersistentMap<Value> {
    const hash = hashOf(key);
    const old = this.#find(key, hash);
    if (old === undefined) return this;
    const root = changeList(this.#root, hash, 0, (items) => items.filter((item) => item !== old));
    return new PersistentMap(root, this.size - 1, this.#nextOrder);
  }

  /**
   * Returns the first key whose values differ (`!==`) between two maps, or null. It is fast for equal maps whose
   * earlier versions have been compared.
   */
  findDifferentKey(other: PersistentMap<Value>): string | null {
    if (areIdentical(this.#root, other.#root)) return null;
    const keys = [...Object.keys(this.toRecord()), ...Object.keys(other.toRecord())];
    return keys.find((key) => this.get(key) !== other.get(key)) ?? null;
  }

  /** Returns up to `limit` keys, in no particular order. The time does not depend on the size of the map. */
  someKeys(limit: number): readonly string[] {
    return collectItems(this.#root, [], limit)
      .slice(0, limit)
      .map(({ key }) => key);
  }

  /** Converts the map to a plain object, adding the keys in insertion order. */
  toRecord(): Readonly<Record<string, Value>> {
    const items = collectItems(this.#root, []).toSorted((a, b) => a.order - b.order);
    return Object.fromEntries(items.map(({ key, value }) => [key, value]));
  }

  toJSON(): Readonly<Record<string, Value>> {
    return this.toRecord();
  }

  #find(key: string, hash: number): Item<Value> | undefined {
    let trie = this.#root;
    for (let shift = 0; 'children' in trie; shift += BITS_PER_LEVEL) {
      trie = trie.children[digitOf(hash, shift)]!;
    }
    return trie.find((item) => item.key === key);
  }
}

/** FNV-1a, with its high bits mixed into the low ones, which the trie uses first. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  return hash ^ (hash >>> 16);
}

const digitOf = (hash: number, shift: number): number => (hash >>> shift) & (CHILDREN - 1);

/** Builds a trie from items. `shift` is the number of hash bits that the levels above have used. */
function buildTrie<Value>(items: readonly Item<Value>[], shift: number): Trie<Value> {
  if (items.length <= MAX_LIST_LENGTH || shift >= HASH_BITS) return items;
  const lists: Item<Value>[][] = [];
  while (lists.length < CHILDREN) lists.push([]);
  for (const item of items) lists[digitOf(hashOf(item.key), shift)]!.push(item);
  return { children: lists.map((list) => buildTrie(list, shift + BITS_PER_LEVEL)) };
}

/** Returns a copy of the trie with `change` applied to the leaf for a hash. */
function changeList<Value>(
  trie: Trie<Value>,
  hash: number,
  shift: number,
  change: (items: readonly Item<Value>[]) => readonly Item<Value>[],
): Trie<Value> {
  if (!('children' in trie)) return buildTrie(change(trie), shift);
  const digit = digitOf(hash, shift);
  const children = trie.children.slice();
  children[digit] = changeList(children[digit]!, hash, shift + BITS_PER_LEVEL, change);
  return { children };
}

function collectItems<Value>(
  trie: Trie<Value>,
  into: Item<Value>[],
  limit = Infinity,
): Item<Value>[] {
  if (into.length >= limit) return into;
  if ('children' in trie) for (const child of trie.children) collectItems(child, into, limit);
  else for (const item of trie) into.push(item);
  return into;
}

/** A cache: for a trie, another one that was found to be identical. */
const identicalTries = new WeakMap<object, object>();

/** True if two tries have the same shape, keys and values. */
function areIdentical<Value>(a: Trie<Value>, b: Trie<Value>): boolean {
  if (a === b) return true;
  if (!('children' in a)) {
    return (
      !('children' in b) &&
      a.length === b.length &&
      a.every(({ key, value }, i) => key === b[i]!.key && value === b[i]!.value)
    );
  }
  if (!('children' in b)) return false;
  if (identicalTries.get(b) === a) return true;
  if (!a.children.every((child, i) => areIdentical(child, b.children[i]!))) return false;
  identicalTries.set(b, a);
  return true;
}
