import { expect, it } from 'vitest';
import { deepEqual } from '../../../src/core/util/paged-array.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';

it.each([
  [{ a: [1] }, { a: [1] }, true],
  [{ extends: 1 }, { extends: 1 }, true],
  [{}, null, false],
  [{}, 1, false],
  [{ a: 1 }, { a: 1, b: 2 }, false],
  [PersistentList.of([1]), PersistentList.of([2]), false],
])('%j and %j are deeply equal, in either order: %s', (a, b, isEqual) => {
  expect([deepEqual(a, b), deepEqual(b, a)]).toEqual([isEqual, isEqual]);
});
