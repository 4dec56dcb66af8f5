/** A list that only grows, in pages of equal size. Copies share their full pages, so they cost little memory. */
export type Pages<T> = T[][];

const BITS = 7;
const SIZE = 1 << BITS;

export function pagesOf<T>(items: readonly T[]): Pages<T> {
  const pages: Pages<T> = [];
  for (let i = 0; i < items.length; i += SIZE) pages.push(items.slice(i, i + SIZE));
  return pages;
}

export const itemAt = <T>(pages: Pages<T>, index: number): T =>
  (pages[index >> BITS] as T[])[index & (SIZE - 1)] as T;

export function countOf(pages: Pages<unknown>): number {
  const full = pages.length - 1;
  return full < 0 ? 0 : full * SIZE + (pages[full] as unknown[]).length;
}

/** Adds an item at the end, which is at `index`. */
export function push<T>(pages: Pages<T>, index: number, item: T): void {
  if (index % SIZE === 0) pages.push([item]);
  else (pages[index >> BITS] as T[]).push(item);
}

/** A copy of the first `count` items. */
export function firstOf<T>(pages: Pages<T>, count: number): Pages<T> {
  const copy = pages.slice(0, Math.ceil(count / SIZE));
  const last = count >> BITS;
  if (last < copy.length) copy[last] = (copy[last] as T[]).slice(0, count % SIZE);
  return copy;
}

/** A copy of the first `count` items, with the one at `index` replaced. */
export function replaced<T>(pages: Pages<T>, count: number, index: number, item: T): Pages<T> {
  const copy = firstOf(pages, count);
  copy[index >> BITS] = (copy[index >> BITS] as T[]).with(index % SIZE, item);
  return copy;
}

/** True if the first `count` items of two lists are equal. */
export function startAlike<T>(a: Pages<T>, b: Pages<T>, count: number): boolean {
  // From the end, where logs differ.
  for (let i = (count - 1) >> BITS; i >= 0; i--) {
    if (a[i] !== b[i] && !agree(a[i] as T[], b[i] as T[], Math.min(SIZE, count - i * SIZE)))
      return false;
  }
  return true;
}

/**
 * For two pages, the number of first items that are known to be equal. Pages only grow, so it stays true. A cache:
 * comparing two nodes' logs from the start each time would slow down long runs.
 */
const agreed = new WeakMap<object, WeakMap<object, number>>();

/** Comparing this many items is faster than looking them up. */
const FEW = 64;

function agree(a: readonly unknown[], b: readonly unknown[], length: number): boolean {
  let i = length > FEW ? (agreed.get(a)?.get(b) ?? 0) : 0;
  if (i >= length) return true;
  while (i < length && (a[i] === b[i] || same(a[i], b[i]))) i++;
  if (i > FEW) agreed.set(a, (agreed.get(a) ?? new WeakMap<object, number>()).set(b, i));
  return i >= length;
}

export function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (isExtensible(a) && !(a.constructor === b.constructor && a.extends(b))) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => same(Reflect.get(a, key), Reflect.get(b, key)))
  );
}

/** True for persistent lists and logs, whose items are private. */
function isExtensible(value: object): value is { extends(earlier: object): boolean } {
  return 'extends' in value && typeof value.extends === 'function';
}
