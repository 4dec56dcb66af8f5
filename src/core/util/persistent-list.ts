import {
  pagedLength,
  copyPagedPrefix,
  pagedItemAt,
  toPagedArray,
  pushPagedItem,
  copyPagedWithItem,
  deepEqual,
  haveSamePagedPrefix,
  type PagedArray,
} from './paged-array.js';

/**
 * An immutable list whose versions share their items. Positions start at 1, like the paper's log indexes.
 *
 * Versions share an array with all items but their last. An item moves to the array when another is appended after it.
 * The array is only copied if a different item already has that place, which means that a branch begins. So appending,
 * truncating and replacing the last item take constant time, and an old version takes almost no memory.
 *
 * An immutable tree of small arrays would also share items, but it would need more code, and would copy several tree
 * nodes on every append.
 */
export class PersistentList<T> implements Iterable<T> {
  static readonly empty: PersistentList<never> = new PersistentList<never>([], 0, undefined);

  /** The storage shared between versions. It holds this list's items, except possibly the last. */
  readonly #items: PagedArray<T>;
  readonly #last: T | undefined;
  readonly length: number;

  private constructor(items: PagedArray<T>, length: number, last: T | undefined) {
    this.#items = items;
    this.length = length;
    this.#last = last;
  }

  static of<T>(items: readonly T[]): PersistentList<T> {
    return new PersistentList(toPagedArray(items), items.length, items.at(-1));
  }

  /** Returns the item at a position from 1 to `length`. Throws a RangeError for other positions. */
  at(position: number): T {
    const { length } = this;
    if (position < 1 || position > length) {
      throw new RangeError(`no position ${position} in a sequence of ${length}`);
    }
    return (position === length ? this.#last : pagedItemAt(this.#items, position - 1)) as T;
  }

  last(): T | undefined {
    return this.#last;
  }

  append(item: T): PersistentList<T> {
    const { length } = this;
    const items = this.#itemsWithLast();
    const isAlreadyShared =
      length < pagedLength(items) && deepEqual(pagedItemAt(items, length), item);
    return new PersistentList(
      items,
      length + 1,
      isAlreadyShared ? pagedItemAt(items, length) : item,
    );
  }

  /** The shared array, after the last item has been added to it. */
  #itemsWithLast(): PagedArray<T> {
    if (this.length === 0) return [];
    const index = this.length - 1;
    const last = this.#last as T;
    const isTaken = index < pagedLength(this.#items);
    if (isTaken && deepEqual(pagedItemAt(this.#items, index), last)) return this.#items;
    const items = isTaken ? copyPagedPrefix(this.#items, index) : this.#items;
    pushPagedItem(items, index, last);
    return items;
  }

  truncate(length: number): PersistentList<T> {
    if (length >= this.length) return this;
    return length <= 0
      ? PersistentList.empty
      : new PersistentList(this.#items, length, this.at(length));
  }

  /** Returns a list with the item at `position` replaced. Replacing any item but the last copies the shared array. */
  with(position: number, item: T): PersistentList<T> {
    this.at(position);
    if (position === this.length) return new PersistentList(this.#items, position, item);
    const items = copyPagedWithItem(this.#items, this.length - 1, position - 1, item);
    return new PersistentList(items, this.length, this.#last);
  }

  withLast(item: T): PersistentList<T> {
    const position = this.length;
    return this.with(position, item);
  }

  /** Items from `from` to `to`, both included. */
  slice(from: number, to: number = this.length): readonly T[] {
    const last = Math.min(to, this.length);
    const first = Math.max(1, from);
    if (first > last) return NO_ITEMS;
    const items = [this.at(first)];
    for (let position = first + 1; position <= last; position++) items.push(this.at(position));
    return items;
  }

  /** True if this list begins with all items of `earlier`. Takes constant time if both share their array. */
  extends(earlier: PersistentList<T>): boolean {
    const { length } = earlier;
    if (length === 0 || earlier === this) return true;
    if (length > this.length || !deepEqual(this.at(length), earlier.#last)) return false;
    return (
      earlier.#items === this.#items || haveSamePagedPrefix(earlier.#items, this.#items, length - 1)
    );
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let i = 0; i < this.length - 1; i++) yield pagedItemAt(this.#items, i);
    if (this.length > 0) yield this.#last as T;
  }
}

const NO_ITEMS: readonly never[] = [];
