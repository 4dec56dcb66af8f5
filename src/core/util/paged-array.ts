/** A list that only grows, in pages of equal size. Copies share their full pages, so they cost little memory. */
export type PagedArray<T> = T[][];

const PAGE_BITS = 7;
const PAGE_SIZE = 1 << PAGE_BITS;

export function toPagedArray<T>(items: readonly T[]): PagedArray<T> {
  const pages: PagedArray<T> = [];
  for (let i = 0; i < items.length; i += PAGE_SIZE) pages.push(items.slice(i, i + PAGE_SIZE));
  return pages;
}

export const pagedItemAt = <T>(pages: PagedArray<T>, index: number): T =>
  (pages[index >> PAGE_BITS] as T[])[index & (PAGE_SIZE - 1)] as T;

export function pagedLength(pages: PagedArray<unknown>): number {
  const fullPages = pages.length - 1;
  return fullPages < 0 ? 0 : fullPages * PAGE_SIZE + (pages[fullPages] as unknown[]).length;
}

/** Adds an item at the end, which is at `index`. */
export function pushPagedItem<T>(pages: PagedArray<T>, index: number, item: T): void {
  if (index % PAGE_SIZE === 0) pages.push([item]);
  else (pages[index >> PAGE_BITS] as T[]).push(item);
}

/** A copy of the first `count` items. */
export function copyPagedPrefix<T>(pages: PagedArray<T>, count: number): PagedArray<T> {
  const copy = pages.slice(0, Math.ceil(count / PAGE_SIZE));
  const lastPage = count >> PAGE_BITS;
  if (lastPage < copy.length) copy[lastPage] = (copy[lastPage] as T[]).slice(0, count % PAGE_SIZE);
  return copy;
}

/** A copy of the first `count` items, with the one at `index` replaced. */
export function copyPagedWithItem<T>(
  pages: PagedArray<T>,
  count: number,
  index: number,
  item: T,
): PagedArray<T> {
  const copy = copyPagedPrefix(pages, count);
  copy[index >> PAGE_BITS] = (copy[index >> PAGE_BITS] as T[]).with(index % PAGE_SIZE, item);
  return copy;
}

/** True if the first `count` items of two lists are equal. */
export function haveSamePagedPrefix<T>(a: PagedArray<T>, b: PagedArray<T>, count: number): boolean {
  // Compare from the end, where logs usually differ.
  for (let i = (count - 1) >> PAGE_BITS; i >= 0; i--) {
    if (a[i] === b[i]) continue;
    const length = Math.min(PAGE_SIZE, count - i * PAGE_SIZE);
    if (!haveSamePagePrefix(a[i] as T[], b[i] as T[], length)) return false;
  }
  return true;
}

/**
 * Caches the length of the known common prefix of two pages, which stays valid because pages only grow. Comparing two
 * logs from the start each time would slow down long runs.
 */
const equalPrefixCache = new WeakMap<object, WeakMap<object, number>>();

/** Prefixes up to this length are not cached, because comparing them is faster than a cache lookup. */
const MIN_CACHED_ITEMS = 64;

function haveSamePagePrefix(a: readonly unknown[], b: readonly unknown[], length: number): boolean {
  let i = length > MIN_CACHED_ITEMS ? (equalPrefixCache.get(a)?.get(b) ?? 0) : 0;
  if (i >= length) return true;
  while (i < length && (a[i] === b[i] || deepEqual(a[i], b[i]))) i++;
  if (i > MIN_CACHED_ITEMS)
    equalPrefixCache.set(a, (equalPrefixCache.get(a) ?? new WeakMap<object, number>()).set(b, i));
  return i >= length;
}

export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (isPersistentList(a) && (a.constructor !== b.constructor || !a.extends(b))) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => deepEqual(Reflect.get(a, key), Reflect.get(b, key)))
  );
}

/** True for persistent lists and logs, whose items are private. */
function isPersistentList(value: object): value is { extends(earlier: object): boolean } {
  return 'extends' in value && typeof value.extends === 'function';
}
