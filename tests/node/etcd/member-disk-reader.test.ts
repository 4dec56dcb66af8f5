import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { EtcdMemberDiskReader } from '../../../src/node/etcd/member-disk-reader.js';
import { EtcdRoster } from '../../../src/node/etcd/roster.js';
import { confChangeRecord, identityRecord, writeWal } from './wal-writer.js';

it('treats re-adding a removed member’s ID as a rejected change, as etcd does', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeWal(folder, [
    identityRecord(1),
    confChangeRecord(1, 1, 1, true),
    confChangeRecord(2, 1, 2, true),
    confChangeRecord(3, 1, 2, false),
    confChangeRecord(4, 1, 2, true),
    confChangeRecord(5, 1, 3, true),
  ]);
  const reader = new EtcdMemberDiskReader(folder, new EtcdRoster({}), () => []);
  reader.update();
  reader.close();
  expect(reader.entries(1).map(({ command }) => command)).toEqual([
    'S1 joins',
    'S2 joins',
    'S2 leaves',
    'refused change',
    'S3 joins',
  ]);
  expect(reader.log.configured?.configuration.voters).toEqual([['S1', 'S3']]);
});
