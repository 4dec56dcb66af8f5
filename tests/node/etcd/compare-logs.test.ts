import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { judgeEtcdDataFolders } from '../../../src/node/cli/judge-etcd-data.js';
import { enDiskLogComparison as words } from '../../../src/i18n/en/disk-log-comparison.js';
import {
  identityRecord,
  putRecord,
  snapshotRecord,
  stateRecord,
  writeWal,
  type EncodedWalRecord,
} from './wal-writer.js';

const root = mkdtempSync(join(tmpdir(), 'raftarium-logs-'));
afterAll(() => rmSync(root, { recursive: true }));
const [A, B] = [join(root, 'a'), join(root, 'b')];

function compareWals(
  a: readonly EncodedWalRecord[],
  b: readonly EncodedWalRecord[],
  withValues = false,
) {
  writeWal(A, [identityRecord(1), ...a]);
  writeWal(B, [identityRecord(2), ...b]);
  return judgeEtcdDataFolders([A, B], 'en', withValues);
}

const first = putRecord(1, 1, 'one');
const leaderRecords = [first, putRecord(2, 3, 'secret'), stateRecord(3, 2)];

describe('comparing etcd data directories', () => {
  it('reports no conflict when one log is a prefix of another', () => {
    const { lines, outcome } = compareWals(leaderRecords, [first]);
    expect([outcome, ...lines.slice(2)]).toEqual([
      'right',
      words.agree(1, 1),
      words.lacks(B, 2, 2),
    ]);
  });

  it('reports no violation when an isolated leader has a longer log', () => {
    const { lines, outcome } = compareWals(leaderRecords, [
      first,
      putRecord(2, 2, 'a'),
      putRecord(3, 2, 'b'),
      stateRecord(2, 1),
    ]);
    expect([outcome, ...lines.slice(3)]).toEqual(['right', words.repairable, words.lacks(B, 2, 2)]);
  });

  it.each([
    ['both committed', [first, putRecord(2, 2, 'a'), stateRecord(2, 2)]],
    ['from one term', [first, putRecord(2, 3, 'a')]],
  ])('reports a violation if different entries are %s', (_, other) => {
    const { lines, outcome } = compareWals(leaderRecords, other);
    expect([outcome, lines[3]]).toEqual(['wrong', words.broken]);
  });

  it.each([
    [4, 'wrong'],
    [5, 'right'],
  ])(
    'when a member in term %i has committed another entry, reports a conflicting entry from term 4 as %s',
    (term, outcome) => {
      const committed = [first, putRecord(2, 2, 'a'), stateRecord(term, 2)];
      const replaced = [first, putRecord(2, 4, 'b'), stateRecord(4, 1)];
      expect([
        compareWals(committed, replaced).outcome,
        compareWals(replaced, committed).outcome,
      ]).toEqual([outcome, outcome]);
    },
  );

  it.each(['lines', 'json'] as const)('prints no values in its %s without --values', (form) => {
    const outputFor = (value: string, values: boolean) =>
      JSON.stringify(compareWals(leaderRecords, [first, putRecord(2, 2, value)], values)[form]);
    expect(outputFor('a', false)).toBe(outputFor('b', false));
    expect(outputFor('a', true)).toContain('SET x = secret');
  });

  it('ignores entries that were overwritten or replaced by a snapshot', () => {
    const stale = [first, putRecord(2, 2, 'a'), putRecord(3, 2, 'b')];
    expect(compareWals(leaderRecords, [...stale, ...leaderRecords.slice(1)]).lines.at(-1)).toBe(
      words.agree(1, 2),
    );
    expect(compareWals(leaderRecords, [...stale, snapshotRecord(2, 3)]).lines.at(-1)).toBe(
      words.notCompared,
    );
    expect(compareWals(leaderRecords, [...leaderRecords, snapshotRecord(2, 3)]).lines.at(-1)).toBe(
      words.agree(1, 2),
    );
  });

  it('accepts logs that begin at any index', () => {
    const late = [putRecord(1e10, 7, 'a'), putRecord(1e10 + 1, 7, 'b')];
    expect(compareWals(late, late.slice(1)).lines.at(-1)).toBe(words.agree(1e10 + 1, 1e10 + 1));
  });

  it('rejects directories from different clusters', () => {
    const { lines, outcome } = compareWals(leaderRecords, [identityRecord(2, 9), ...leaderRecords]);
    expect([outcome, lines.at(-1)]).toEqual(['wrong', words.otherClusters]);
  });

  it('never misreads a log with a corrupt byte', { tags: 'slow' }, () => {
    const whole = compareWals(leaderRecords, leaderRecords).lines.join();
    const file = writeWal(B, [identityRecord(2), ...leaderRecords]);
    const bytes = readFileSync(file);
    for (const [i, byte] of bytes.entries()) {
      writeFileSync(file, bytes.with(i, byte ^ 255));
      const { lines, outcome } = judgeEtcdDataFolders([A, B], 'en');
      const isReported = lines.join() === whole || lines.includes(words.damaged(B));
      expect([i, outcome !== 'wrong', isReported]).toEqual([i, true, true]);
      // Only the last record, which holds no entry, can be mistaken for an unfinished one.
      expect([i, outcome === 'right' && !lines.includes(words.agree(1, 2))]).toEqual([i, false]);
    }
  });
});
