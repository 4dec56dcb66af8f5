import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { PersistentStateStore } from '../../../src/node/http/persistent-state-store.js';
import { NodeDriver } from '../../../src/node/http/node-driver.js';
import { parseNodeArgs, type NodeCliOptions } from '../../../src/node/http/cli-options.js';
import { ChecksummedJsonLinesFile } from '../../../src/node/http/checksummed-json-lines-file.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { electLeader, reserveEndpoints, NO_TIMEOUT_ARGS } from '../../support/real-processes.js';
import { createTempFolder, InProcessCluster } from './in-process-cluster.js';

// A test cannot cut the power, so it counts the syncs.
beforeAll(() => {
  const spies = (['fsyncSync', 'fdatasyncSync'] as const).map((name) =>
    vi.spyOn(fs, name).mockReturnValue(),
  );
  syncBuiltinESMExports();
  return () => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  };
});

const ignore = () => undefined;

function writeThreeRecords() {
  const records = new ChecksummedJsonLinesFile(join(createTempFolder(), 'file'));
  records.replace({ n: 1 });
  records.append({ n: 2 });
  records.append({ n: '三\n' });
  records.close();
  const bytes = fs.readFileSync(records.path);
  return { records, bytes, last: bytes.lastIndexOf('\n', -2) + 1 };
}

describe('a record file', () => {
  it('drops only the last record when it is torn at any byte, and can be appended to', () => {
    const { records, bytes, last } = writeThreeRecords();
    for (let end = last; end < bytes.length; end++) {
      for (const torn of [bytes.subarray(0, end), Buffer.from(bytes).fill(0, end)]) {
        fs.writeFileSync(records.path, torn);
        expect(records.recover(ignore)).toEqual([{ n: 1 }, { n: 2 }]);
        records.append({ n: 4 });
        records.close();
        expect(records.recover(ignore)).toEqual([{ n: 1 }, { n: 2 }, { n: 4 }]);
      }
    }
  });

  it('throws and leaves the file unchanged when an earlier line is damaged', () => {
    const { records, bytes, last } = writeThreeRecords();
    for (let at = 0; at < last - 1; at++) {
      const damaged = Buffer.from(bytes).fill('?', at, at + 1);
      fs.writeFileSync(records.path, damaged);
      expect(() => records.recover(ignore)).toThrow(/is damaged/);
      expect(fs.readFileSync(records.path)).toEqual(damaged);
    }
  });
});

async function startFollower(onDiskFailure: (error: unknown) => void = ignore) {
  const [peer] = await reserveEndpoints(1);
  const args = ['--id', 'S1', '--peers', `S2=${peer?.url}`, ...NO_TIMEOUT_ARGS];
  const { settings } = (await parseNodeArgs(args)) as NodeCliOptions;
  const folder = createTempFolder();
  const open = () => new PersistentStateStore(folder, settings, 'here', ignore);
  const driver = new NodeDriver(settings, { disk: open(), warn: ignore, onDiskFailure });
  onTestFinished(() => driver.stop());
  const append = (term: number, prevLogIndex: number, ...commands: string[]) => {
    const entries = commands.map((command) => ({ term, command }));
    const previous = { prevLogIndex, prevLogTerm: Math.min(1, prevLogIndex) };
    const body = { term, leaderId: 'S2', ...previous, entries, leaderCommit: 0 };
    return driver.handleRpc('S2', { path: '/append_entries', body }, 'call');
  };
  return { append, open, sync: vi.mocked(fs.fdatasyncSync).mockClear() };
}

describe('a driver with a disk', () => {
  it('syncs before it replies: once for requests that arrive together, never for a heartbeat', async () => {
    const { append, open, sync } = await startFollower();
    await Promise.race([append(1, 0, 'a'), append(1, 1, 'b'), append(1, 2, 'c')]);
    expect(sync).toHaveBeenCalledTimes(1);
    await append(1, 3);
    expect(sync).toHaveBeenCalledTimes(1);
    await append(2, 1, 'd');
    expect(Array.from(open().saved.node.log, ({ command }) => command)).toEqual(['a', 'd']);
  });

  it('stops without replying when a sync fails', async () => {
    const results: unknown[] = [];
    const { append, sync } = await startFollower((error) => results.push(error));
    const diskFull = new Error('ENOSPC');
    sync.mockImplementationOnce(() => {
      throw diskFull;
    });
    void append(1, 0, 'a').then((reply) => results.push(reply));
    await vi.waitUntil(() => results.length > 0, 60_000);
    expect(results).toEqual([diskFull]);
  });
});

describe('--data', () => {
  it('keeps terms, votes and writes through a restart of all nodes', async () => {
    const nodes = await InProcessCluster.startWithLeader('');
    await nodes.sendCommand('S1', 'SET x = 1');
    await nodes.stop('S1', 'S2', 'S3');
    await Promise.all([nodes.start('S1'), nodes.start('S2')]);
    expect(await nodes.client('S1').state()).toMatchObject({ currentTerm: 1, votedFor: 'S1' });
    await electLeader(nodes.client('S1'));
    expect(await nodes.sendCommand('S1', 'GET x')).toEqual({ index: 2, term: 2, result: '1' });
  });

  it('rejects a folder that is in use, belongs to another node or cluster, or is a file', async () => {
    const nodes = new InProcessCluster(await reserveEndpoints(2), []);
    const folder = join(nodes.folder, 'S1');
    await nodes.start('S1');
    await expect(nodes.start('S2', ['--data', folder])).rejects.toThrow(/is in use/);
    await nodes.stop('S1');
    await expect(nodes.start('S2', ['--data', folder])).rejects.toThrow(
      httpNodeTexts.disk.belongsToOtherNode(folder, 'S1', 'S2'),
    );
    await expect(nodes.start('S1', ['--peers', ''])).rejects.toThrow(
      httpNodeTexts.disk.otherPeers(folder, ['S2']),
    );
    await expect(nodes.start('S1', ['--data', join(folder, 'raft.log')])).rejects.toThrow(
      /^Cannot keep data in/,
    );
  });
});
