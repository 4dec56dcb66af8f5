import { expect, it } from 'vitest';
import { hasBegunClass } from '../../../../../src/app/features/presenting/my-classes/storage-keys.js';
import { createDrafts } from '../../../../../src/app/store/state/drafts.js';
import { classOf, installStorage, store } from './example-classes.js';

installStorage();

it.each([
  [true, 'sessionStorage', 'raftarium.draft.class.current', '1'],
  [true, 'localStorage', 'raftarium.classes.1', classOf('')],
  [true, 'localStorage', 'raftarium.class', ['lesson/leader']],
  [false, 'localStorage', 'raftarium.class', []],
  [false, 'localStorage', 'raftarium.last-class', '1'],
] as const)('hasBegunClass is %s if %s has %s = %j', (expected, area, key, value) => {
  store(key, value, globalThis[area]);
  expect(hasBegunClass(createDrafts(() => false))).toBe(expected);
});
