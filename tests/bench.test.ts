// @module-tag slow
import { expect, it } from 'vitest';
import { measureEngine } from '../bench/engine.js';
import { measureHistory } from '../bench/history.js';
import { measureHttp } from '../bench/http.js';
import { measureKeys } from '../bench/keys.js';
import { measureLinks } from '../bench/link-length.js';
import { measureSearch, SAFETY_BUGS } from '../bench/search.js';
import { measureTraces } from '../bench/trace-loading.js';

// The groups that need a browser are in browser/bench.spec.ts.
it.each([
  ['engine', () => measureEngine({ rounds: 1, messages: 50, fewEntries: 2, manyEntries: 10 })],
  ['history', () => measureHistory({ runLengths: [500], seeks: 50, openWrites: 10 })],
  ['keys', () => measureKeys({ keyCounts: [50], commands: 20 })],
  ['search', () => measureSearch(SAFETY_BUGS.slice(1, 3))],
  ['link', measureLinks],
  ['traces', () => measureTraces({ lines: 200, rounds: 1 })],
  ['http', () => measureHttp({ clientCounts: [2], rounds: 1, measureMs: 20 })],
])('The benchmark %s reports a finite value for each metric', async (_, measure) => {
  const figures = await measure();
  expect(figures).not.toEqual([]);
  expect(figures.filter(({ value }) => !Number.isFinite(value))).toEqual([]);
});
