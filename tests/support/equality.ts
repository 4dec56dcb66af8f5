import { expect } from 'vitest';
import { PersistentMap } from '../../src/core/util/persistent-map.js';

const plain = (value: unknown): unknown =>
  value instanceof PersistentMap ? value.toRecord() : value;

// A map's fields are private, so `toEqual` would only compare sizes. It compares as its record does.
expect.addEqualityTesters([
  function (a: unknown, b: unknown, testers) {
    return a instanceof PersistentMap || b instanceof PersistentMap
      ? this.equals(plain(a), plain(b), testers)
      : undefined;
  },
]);
