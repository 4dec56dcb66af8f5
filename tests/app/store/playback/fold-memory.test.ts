// @module-tag slow
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { foldsOf } from '../../../../src/app/store/playback/folds.js';
import { giveTalk, README_TALK } from '../../../support/talks.js';

async function collectGarbage(): Promise<void> {
  // The target of a new weak reference stays alive until the current task ends.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
}

it('A moment keeps its list of folds only while the list is in use', async () => {
  const state = giveTalk(README_TALK, 700).store.getState();
  const inUse = [foldsOf(state)];
  const list = new WeakRef(inUse[0]!);
  await collectGarbage();
  // An assertion would keep the list itself.
  expect(Object.is(foldsOf(state), list.deref())).toBe(true);
  inUse.length = 0;
  await collectGarbage();
  expect(list.deref()).toBeUndefined();
  expect(foldsOf(state)).not.toEqual([]);
});
