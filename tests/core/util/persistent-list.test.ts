import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PersistentList } from '../../../src/core/util/persistent-list.js';

describe('PersistentList', () => {
  const abc = PersistentList.of(['a', 'b', 'c']);

  it('compares the items of two long sequences only once', () => {
    let reads = 0;
    const item = {
      get n() {
        reads++;
        return 1;
      },
    };
    const a = PersistentList.of(Array.from({ length: 500 }, () => item));
    const b = PersistentList.of(Array.from({ length: 500 }, () => ({ n: 1 })));
    expect(a.extends(b)).toBe(true);
    reads = 0;
    expect(
      a
        .append({ n: 2 })
        .append(item)
        .extends(b.append({ n: 3 }).append(item)),
    ).toBe(false);
    expect(a.extends(b)).toBe(true);
    expect(reads).toBeLessThan(5);
  });

  it.each([1, 127, 128, 129, 256, 257, 299])(
    'does not change other versions when it branches at %i',
    (at) => {
      const numbers = Array.from({ length: 300 }, (_, i) => i);
      const grown = (from: PersistentList<number>) =>
        numbers.reduce((all, one) => all.append(-1 - one), from);
      const more = numbers.map((one) => -1 - one);
      const first = PersistentList.of(numbers);
      const [cut, changed] = [grown(first.truncate(at)), grown(first.with(at, 0.5))];
      expect([...first.append(7).append(8)]).toEqual([...numbers, 7, 8]);
      expect([...cut]).toEqual([...numbers.slice(0, at), ...more]);
      expect(changed.slice(1)).toEqual([...numbers.with(at - 1, 0.5), ...more]);
      expect([cut.extends(first.truncate(at)), changed.extends(first)]).toEqual([true, false]);
    },
  );

  it('counts positions from 1, like the paper’s log', () => {
    expect(abc.at(1)).toBe('a');
    expect(abc.at(3)).toBe('c');
    expect(abc.length).toBe(3);
    expect(abc.last()).toBe('c');
  });

  it.each([0, 4, -1])('throws for position %i in a list of three', (position) => {
    expect(() => abc.at(position)).toThrow(RangeError);
  });

  it('has an empty instance without a last item', () => {
    expect(PersistentList.empty.length).toBe(0);
    expect(PersistentList.empty.last()).toBeUndefined();
    expect([...PersistentList.empty]).toEqual([]);
  });

  it('is not affected by changes to the array that it was made from', () => {
    const items = [1, 2];
    const list = PersistentList.of(items);
    items.push(3);
    items[0] = 9;
    expect([...list]).toEqual([1, 2]);
  });

  it('includes both ends in a slice', () => {
    expect(abc.slice(2)).toEqual(['b', 'c']);
    expect(abc.slice(1, 2)).toEqual(['a', 'b']);
    expect(abc.slice(4)).toEqual([]);
    expect(abc.slice(2, 99)).toEqual(['b', 'c']);
  });

  it('replaces an item in a copy', () => {
    expect(Array.from(abc.with(2, 'x'))).toEqual(['a', 'x', 'c']);
    expect([...abc]).toEqual(['a', 'b', 'c']);
    expect(() => abc.with(4, 'x')).toThrow(RangeError);
  });

  it('extends another list only if it begins with all of its items', () => {
    expect(abc.append('d').extends(abc)).toBe(true);
    expect(abc.extends(abc)).toBe(true);
    expect(abc.extends(abc.append('d'))).toBe(false);
    expect(abc.truncate(2).append('x').extends(abc)).toBe(false);
    expect(abc.truncate(2).append('c').extends(abc)).toBe(true);
    expect(PersistentList.of(['a', 'b', 'c', 'd']).extends(abc)).toBe(true);
  });

  describe('when an earlier version is appended to again', () => {
    const initial = PersistentList.of([{ term: 1, command: 'a' }]);
    const first = { term: 1, command: 'b' };
    const grown = initial.append(first).append({ term: 2, command: 'c' });
    // An item only moves to the shared array when another one follows.
    grown.append({ term: 3, command: 'd' });

    it('reuses the stored item if the new one is equal', () => {
      const again = initial.append({ term: 1, command: 'b' });
      expect(again.at(2)).toBe(first);
      expect(again.length).toBe(2);
      const onceMore = again.append({ term: 2, command: 'c' });
      expect(onceMore.at(3)).toBe(grown.at(3));
      expect(onceMore.extends(grown)).toBe(true);
      expect(grown.extends(onceMore)).toBe(true);
    });

    it.each([
      ['another value', { term: 1, command: 'x' }],
      ['a field more', { term: 1, command: 'b', by: 'S1' }],
      ['a field less', { term: 1 }],
      ['a field of another name', { term: 1, text: 'b' }],
    ])('branches off if the item has %s', (_, item) => {
      const other = (initial as PersistentList<object>).append(item);
      expect([...other]).toEqual([{ term: 1, command: 'a' }, item]);
      expect(other.extends(grown.truncate(2))).toBe(false);
      expect(grown.at(2)).toBe(first);
      expect([...grown].map(({ command }) => command)).toEqual(['a', 'b', 'c']);
      // They also stay different later.
      other.append({ term: 2, command: 'd' });
      expect(grown.at(3).command).toBe('c');
    });

    it('compares persistent lists inside items by their contents', () => {
      const log = PersistentList.of(['a', 'b']);
      const old = PersistentList.of<{ log: PersistentList<string> }>([
        { log: PersistentList.empty },
      ]);
      const newer = old.append({ log });
      newer.append({ log });
      const equal = old.append({ log: PersistentList.of(['a', 'b']) });
      expect(equal.at(2)).toBe(newer.at(2));
      for (const other of [
        PersistentList.of(['a']),
        PersistentList.of(['a', 'c']),
        log.append('c'),
      ]) {
        expect(old.append({ log: other }).at(2).log).toBe(other);
      }
      expect(newer.at(2).log).toBe(log);
    });

    it('compares arrays inside items by their contents', () => {
      const old = PersistentList.of<readonly number[]>([[]]);
      const newer = old.append([1, 2]);
      newer.append([3]);
      expect(old.append([1, 2]).at(2)).toBe(newer.at(2));
      expect(old.append([2, 1]).at(2)).toEqual([2, 1]);
      expect(newer.at(2)).toEqual([1, 2]);
    });
  });

  it('keeps every version intact under random appends, truncations and replacements', async () => {
    const change = fc.oneof(
      fc.record({ how: fc.constant('append' as const), from: fc.nat(), value: fc.nat(3) }),
      fc.record({ how: fc.constant('truncate' as const), from: fc.nat(), value: fc.nat(8) }),
      fc.record({ how: fc.constant('replace' as const), from: fc.nat(), value: fc.nat(8) }),
    );
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 40 }), (changes) => {
        const versions: { made: PersistentList<number>; expected: readonly number[] }[] = [
          { made: PersistentList.empty, expected: [] },
        ];
        for (const { how, from, value } of changes) {
          const { made: list, expected } = versions[from % versions.length]!;
          if (how === 'append') {
            versions.push({ made: list.append(value), expected: [...expected, value] });
          } else if (how === 'truncate') {
            versions.push({ made: list.truncate(value), expected: expected.slice(0, value) });
          } else if (expected.length > 0) {
            // The last item, or any.
            const index = value % 2 === 0 ? expected.length - 1 : value % expected.length;
            versions.push({
              made: list.with(index + 1, value),
              expected: expected.with(index, value),
            });
          }
        }
        for (const { made: list, expected } of versions) {
          expect([...list]).toEqual(expected);
          expect(list.slice(2)).toEqual(expected.slice(1));
          expect(list.slice(1, 3)).toEqual(expected.slice(0, 3));
          expect(list.last()).toBe(expected.at(-1));
          for (const other of versions) {
            const begins = other.expected.every((item, i) => item === expected[i]);
            expect(list.extends(other.made)).toBe(begins);
          }
        }
      }),
    );
  });
});
