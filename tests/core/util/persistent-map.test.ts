import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';

const keyArbitrary = fc.oneof(
  fc.nat(150).map((n) => `k${n}`),
  fc.nat(20).map(String),
  fc.constantFrom('__proto__', 'constructor', 'toJSON', 'children', ''),
);

/** A key with its new value; null deletes it. */
const changesArbitrary = fc.array(fc.tuple(keyArbitrary, fc.option(fc.nat(9), { freq: 4 })), {
  maxLength: 300,
  size: 'max',
});

const withKeys = (count: number) =>
  Array.from({ length: count }).reduce<PersistentMap<number>>(
    (map, _, i) => map.set(`k${i}`, i),
    PersistentMap.empty,
  );

it(
  'has the values, size and JSON of a plain object in every version',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(changesArbitrary, (changes) => {
        let map: PersistentMap<number> = PersistentMap.empty;
        let record: Record<string, number> = {};
        const versions = changes.map(([key, value]) => {
          const { [key]: _old, ...others } = record;
          map = value === null ? map.delete(key) : map.set(key, value);
          record = value === null ? others : { ...record, [key]: value };
          return { map, record, key, value };
        });
        expect(versions.map((v) => [JSON.stringify(v.map), v.map.size, v.map.get(v.key)])).toEqual(
          versions.map((v) => [
            JSON.stringify(v.record),
            Object.keys(v.record).length,
            v.value ?? undefined,
          ]),
        );
        expect(JSON.stringify(PersistentMap.of(record).set('last', 1))).toBe(
          JSON.stringify({ ...record, last: 1 }),
        );
      }),
      { numRuns: 10 },
    );
  },
);

it('finds a different key, also after equal versions were compared', () => {
  const [a, b] = [withKeys(1000), withKeys(1000)];
  expect(a.findDifferentKey(b)).toBeNull();
  expect(a.findDifferentKey(b.set('k500', -1))).toBe('k500');
  expect(a.set('k500', -1).findDifferentKey(b)).toBe('k500');
  expect(a.findDifferentKey(b.delete('k7'))).toBe('k7');
  expect(a.findDifferentKey(b.set('new', 1))).toBe('new');
  expect(a.findDifferentKey(b.delete('k7').set('k7', 7))).toBeNull();
});

it('is compared by its content in tests', () => {
  expect(withKeys(1)).toEqual({ k0: 0 });
  expect(withKeys(1)).not.toEqual(withKeys(1).set('k0', 1));
  expect({ map: withKeys(1) }).not.toMatchObject({ map: { k0: 1 } });
});

it.each([
  [3, 5, 3],
  [500, 5, 5],
])('returns distinct keys of a map with %i, up to a limit of %i', (size, limit, expected) => {
  const map = withKeys(size);
  const keys = map.someKeys(limit);
  expect(new Set(keys).size).toBe(expected);
  expect(keys.filter((key) => map.get(key) === undefined)).toEqual([]);
});
