import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { judgeFolders } from '../../../src/node/cli/saved-logs.js';
import { enSavedLogs as words } from '../../../src/i18n/en/saved-logs.js';
import { identity, put, snapshot, state, writeWal, type Written } from './written-wal.js';

const root = mkdtempSync(join(tmpdir(), 'raftarium-logs-'));
afterAll(() => rmSync(root, { recursive: true }));
const [A, B] = [join(root, 'a'), join(root, 'b')];

function compared(a: readonly Written[], b: readonly Written[], options = {}) {
  writeWal(A, [identity(1), ...a]);
  writeWal(B, [identity(2), ...b]);
  return judgeFolders([A, B], 'en', options);
}

const first = put(1, 1, 'one');
const led = [first, put(2, 3, 'secret'), state(3, 2)];

describe('data directories of etcd', () => {
  it('agree when one is only behind', () => {
    const { lines, isRight } = compared(led, [first]);
    expect([isRight, ...lines.slice(2)]).toEqual([true, words.agree(1, 1), words.lacks(B, 2, 2)]);
  });

  it('are not broken when a cut-off leader has a longer log', () => {
    const { lines, isRight } = compared(led, [first, put(2, 2, 'a'), put(3, 2, 'b'), state(2, 1)]);
    expect([isRight, ...lines.slice(3)]).toEqual([true, words.repairable, words.lacks(B, 2, 2)]);
  });

  it.each([
    ['both committed', [first, put(2, 2, 'a'), state(2, 2)]],
    ['from one term', [first, put(2, 3, 'a')]],
  ])('are broken if different entries are %s', (_, other) => {
    const { lines, isRight } = compared(led, other);
    expect([isRight, lines[3]]).toEqual([false, words.broken]);
  });

  it.each([false, true])('reveal no values without --values (JSON: %s)', (json) => {
    const told = (value: string, values: boolean) =>
      compared(led, [first, put(2, 2, value)], { json, values }).lines.join();
    expect(told('a', false)).toBe(told('b', false));
    expect(told('a', true)).toContain('SET x = secret');
  });

  it('are compared without entries that were overwritten or replaced by a snapshot', () => {
    const stale = [first, put(2, 2, 'a'), put(3, 2, 'b')];
    expect(compared(led, [...stale, ...led.slice(1)]).lines.at(-1)).toBe(words.agree(1, 2));
    expect(compared(led, [...stale, snapshot(2, 3)]).lines.at(-1)).toBe(words.apart);
    expect(compared(led, [...led, snapshot(2, 3)]).lines.at(-1)).toBe(words.agree(1, 2));
  });

  it('can begin at any index', () => {
    const late = [put(1e10, 7, 'a'), put(1e10 + 1, 7, 'b')];
    expect(compared(late, late.slice(1)).lines.at(-1)).toBe(words.agree(1e10 + 1, 1e10 + 1));
  });

  it('are rejected when they belong to different clusters', () => {
    const { lines, isRight } = compared(led, [identity(2, 9), ...led]);
    expect([isRight, lines.at(-1)]).toEqual([false, words.otherClusters]);
  });

  it('are never misread if a byte is damaged', () => {
    const whole = compared(led, led).lines.join();
    const file = writeWal(B, [identity(2), ...led]);
    const bytes = readFileSync(file);
    for (const [i, byte] of bytes.entries()) {
      writeFileSync(file, bytes.with(i, byte ^ 255));
      const { lines, isRight } = judgeFolders([A, B], 'en', {});
      const isTold = lines.join() === whole || lines.includes(words.damaged(B));
      expect([i, isRight, isTold]).toEqual([i, true, true]);
    }
  });
});
