import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { PersistentStateStore } from '../../../src/node/http/persistent-state-store.js';
import { lockDataFolder } from '../../../src/node/http/data-folder-lock.js';
import { createFolderDurably } from '../../../src/node/http/durable-files.js';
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

function recover(file: ChecksummedJsonLinesFile, warn: (message: string) => void = ignore) {
  const { records, torn } = file.read();
  file.recover(torn, warn);
  return records;
}

describe('a record file', () => {
  it('drops only the last record when it is torn at any byte, and can be appended to', () => {
    const { records, bytes, last } = writeThreeRecords();
    for (let end = last; end < bytes.length; end++) {
      for (const torn of [bytes.subarray(0, end), Buffer.from(bytes).fill(0, end)]) {
        fs.writeFileSync(records.path, torn);
        expect(recover(records)).toEqual([{ n: 1 }, { n: 2 }]);
        records.append({ n: 4 });
        records.close();
        expect(recover(records)).toEqual([{ n: 1 }, { n: 2 }, { n: 4 }]);
      }
    }
  });

  it('backs up each tail that it truncates, and reports the backup’s name', () => {
    const { records, bytes, last } = writeThreeRecords();
    for (const number of [1, 2]) {
      const damaged = Buffer.from(bytes).fill(0, last + number);
      fs.writeFileSync(records.path, damaged);
      const warn = vi.fn<(message: string) => void>();
      recover(records, warn);
      records.close();
      const copy = `${records.path}.removed-${number}`;
      expect(Buffer.concat([fs.readFileSync(records.path), fs.readFileSync(copy)])).toEqual(
        damaged,
      );
      expect(warn.mock.calls).toEqual([
        [httpNodeTexts.disk.torn(records.path, bytes.length - last, copy)],
      ]);
    }
  });

  it.each(['append', 'replace'] as const)(
    'throws on %s when it was deleted or replaced',
    (write) => {
      const { records, bytes } = writeThreeRecords();
      recover(records);
      onTestFinished(() => records.close());
      fs.rmSync(records.path);
      expect(() => records[write]({ n: 4 })).toThrow(/was deleted/);
      fs.writeFileSync(records.path, bytes);
      expect(() => records[write]({ n: 4 })).toThrow(/was deleted/);
    },
  );

  it('throws and leaves the file unchanged when any byte is changed, even in the last line', () => {
    const { records, bytes } = writeThreeRecords();
    for (let at = 0; at < bytes.length; at++) {
      const damaged = Buffer.from(bytes).fill('?', at, at + 1);
      fs.writeFileSync(records.path, damaged);
      const line = bytes.subarray(0, at).filter((byte) => byte === 10).length + 1;
      expect(() => recover(records)).toThrow(httpNodeTexts.disk.damaged(records.path, line));
      expect(fs.readFileSync(records.path)).toEqual(damaged);
    }
  });

  it('throws when a byte is missing from a last line that has its line break', () => {
    const { records, bytes, last } = writeThreeRecords();
    for (let at = last; at < bytes.length - 1; at++) {
      fs.writeFileSync(
        records.path,
        Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + 1)]),
      );
      expect(() => recover(records)).toThrow(httpNodeTexts.disk.damaged(records.path, 3));
    }
  });

  it('drops a last line whose end was written but whose start was not', () => {
    const { records, bytes, last } = writeThreeRecords();
    fs.writeFileSync(records.path, Buffer.from(bytes).fill(0, last, last + 12));
    expect(records.read().records).toEqual([{ n: 1 }, { n: 2 }]);
  });

  it('keeps all records when a blank line follows them', () => {
    const { records } = writeThreeRecords();
    fs.appendFileSync(records.path, '\n');
    expect(records.read().records).toHaveLength(3);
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
  return {
    append,
    open,
    file: join(folder, 'raft.log'),
    sync: vi.mocked(fs.fdatasyncSync).mockClear(),
  };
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

  it('does not start when any line but the last is missing', async () => {
    const { append, open, file } = await startFollower();
    await append(1, 0, 'a', 'b');
    // Neither of these lines leaves a gap in the log when it is missing.
    await append(2, 1, 'c');
    await append(3, 1);
    await append(4, 1, 'd');
    const lines = fs.readFileSync(file, 'utf8').split(/(?<=\n)/);
    expect(lines).toHaveLength(5);
    for (let i = 0; i < lines.length - 1; i++) {
      fs.writeFileSync(file, lines.toSpliced(i, 1).join(''));
      expect(open).toThrow(httpNodeTexts.disk.outOfOrder(file, i + 1));
    }
  });

  it.each([0, 2])(
    'does not start when an unnumbered line continues an empty log at index %i',
    async (from) => {
      const { open, file } = await startFollower();
      const records = new ChecksummedJsonLinesFile(file);
      records.append({ currentTerm: 1, votedFor: null, from, log: [] });
      records.close();
      expect(open).toThrow(httpNodeTexts.disk.outOfOrder(file, 2));
    },
  );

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

describe('the lock of a folder', () => {
  it.each(['readdirSync', 'readFileSync'] as const)(
    'is acquired by only one process when a second finds it stale during the first one’s %s',
    (call) => {
      const folder = createTempFolder();
      fs.writeFileSync(join(folder, 'lock'), '0 gone\n');
      const original = fs[call] as (...args: unknown[]) => never;
      const sleep = vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
      const spy = vi.spyOn(fs, call).mockImplementationOnce((...args: unknown[]) => {
        const result = original(...args);
        expect(() => lockDataFolder(folder, 'second')).toThrow(/is in use/);
        return result;
      });
      syncBuiltinESMExports();
      onTestFinished(() => {
        sleep.mockRestore();
        spy.mockRestore();
        syncBuiltinESMExports();
      });
      lockDataFolder(folder, 'first');
      expect(sleep).toHaveBeenCalled();
      expect(fs.readdirSync(folder)).toEqual(['lock']);
      expect(fs.readFileSync(join(folder, 'lock'), 'utf8')).toBe(`${process.pid} first\n`);
    },
  );

  it('stays with its owner when the previous owner releases it twice', () => {
    const folder = createTempFolder();
    const release = lockDataFolder(folder, 'first');
    release();
    lockDataFolder(folder, 'second');
    release();
    expect(() => lockDataFolder(folder, 'third')).toThrow(/is in use/);
  });
});

describe('--data', () => {
  it.skipIf(process.platform === 'win32')('syncs the parent of each folder that it creates', () => {
    const root = createTempFolder();
    const synced: number[] = [];
    vi.mocked(fs.fsyncSync).mockImplementation((fd) => void synced.push(fs.fstatSync(fd).ino));
    createFolderDurably(join(root, 'p/q/r'));
    vi.mocked(fs.fsyncSync).mockReturnValue();
    expect(synced).toEqual(['', 'p', 'p/q'].map((path) => fs.statSync(join(root, path)).ino));
  });

  it('keeps terms, votes and writes through a restart of all nodes', { tags: 'slow' }, async () => {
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
