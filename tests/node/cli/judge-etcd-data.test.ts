import { range } from 'd3';
import { chmodSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { enDiskLogComparison as words } from '../../../src/i18n/en/disk-log-comparison.js';
import { runJudgeCommand } from '../../../src/node/cli/judge-command.js';
import { judgeEtcdDataFolders } from '../../../src/node/cli/judge-etcd-data.js';
import {
  identityRecord,
  putRecord,
  snapshotRecord,
  stateRecord,
  writeWal,
} from '../etcd/wal-writer.js';
import { FIRST_TEST, toRecording } from '../../support/recording-lines.js';
import { createTempFolder } from '../http/in-process-cluster.js';

const records = [putRecord(1, 1, 'one'), stateRecord(1, 1), putRecord(2, 1, 'two'.repeat(20))];

/** Writes three members with equal logs. `folder` and `file` belong to the last one. */
function writeCluster() {
  const root = createTempFolder();
  chmodSync(root, 0o755);
  const [first, second, folder] = [join(root, 'a'), join(root, 'b'), join(root, 'c')];
  writeWal(first, [identityRecord(1), ...records]);
  writeWal(second, [identityRecord(2), ...records]);
  const file = writeWal(folder, [identityRecord(3), ...records]);
  return { root, first, second, folder, file, bytes: readFileSync(file) };
}

/** Moves each member's log out of its data directory, into a folder of its own in `logs`. */
function writeClusterWithWalDirs() {
  const { first, second, folder } = writeCluster();
  const logs = createTempFolder();
  const walDirs = [first, second, folder].map((member) => {
    const walDir = join(logs, basename(member));
    renameSync(join(member, 'member', 'wal'), walDir);
    mkdirSync(join(member, 'member', 'snap'));
    return walDir;
  });
  return { folder, logs, walDirs };
}

/** Returns the length of a file from `writeWal` without the 64 zeros that follow its records. */
const writtenLengthOf = (file: string): number => readFileSync(file).length - 64;

async function judge(...args: readonly string[]) {
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  return { code: await runJudgeCommand(args, { out: print, err: print }), lines };
}

/** Judges while some paths may not be read. Permissions do not apply to root, so root acts as another user. */
async function judgeWithout(locked: readonly string[], ...args: readonly string[]) {
  // The first call loads the modules, which the other user may be unable to read.
  await judge(...args);
  const isRoot = process.geteuid?.() === 0;
  for (const path of locked) chmodSync(path, 0);
  if (isRoot) process.seteuid?.(65_534);
  try {
    return await judge(...args);
  } finally {
    if (isRoot) process.seteuid?.(0);
    for (const path of locked) chmodSync(path, 0o755);
  }
}

const checkedFor = async (path: string) =>
  JSON.parse((await judge(path, '--json')).lines[0]!) as object;

const leader = (id: string) => `000100 LEAD ${id} Won T1, converting to leader\n`;

describe('raftarium judge with etcd’s data directories', () => {
  it('exits with 2 for one directory, even if it is named twice', async () => {
    const { folder } = writeCluster();
    const { code, lines } = await judge(folder, folder);
    expect([code, lines.at(-1)]).toEqual([2, words.alone]);
  });

  it('exits with 2 if a log shares no index with another', async () => {
    const { root, first, folder } = writeCluster();
    writeWal(folder, [identityRecord(3), snapshotRecord(2, 1), putRecord(3, 1, 'three')]);
    expect(await judge(first, folder)).toMatchObject({ code: 2 });
    const { code, lines } = await judge(root);
    expect([code, lines[3], lines[4]]).toEqual([2, words.apart, words.uncompared(folder)]);
  });

  it('says in the JSON whether there is a verdict', async () => {
    const { root, first } = writeCluster();
    expect([await checkedFor(root), await checkedFor(first)]).toMatchObject([
      { checked: true },
      { checked: false },
    ]);
  });

  it('also checks the recordings beside the directories', async () => {
    const { root } = writeCluster();
    writeFileSync(join(root, 'output.txt'), leader('S1') + leader('S2'));
    const { code, lines } = await judge(root, '--json');
    expect([code, JSON.parse(lines.join(''))]).toMatchObject([
      1,
      { isBroken: false, wrong: [{ line: 2 }] },
    ]);
  });

  it('exits with 0 wherever the writing of the log was interrupted', { tags: 'slow' }, async () => {
    const { root, first, second, folder, file, bytes } = writeCluster();
    for (const end of bytes.keys()) {
      // The file either ends there, or continues with the zeros that etcd has preallocated.
      for (const size of [end, bytes.length]) {
        writeFileSync(file, Buffer.concat([bytes.subarray(0, end), Buffer.alloc(size - end)]));
        const { outcome } = judgeEtcdDataFolders([first, second, folder], 'en');
        expect([end, size, outcome]).toEqual([end, size, 'right']);
      }
    }
    writeFileSync(file, Buffer.from(bytes).fill(0, bytes.lastIndexOf('two')));
    expect(await judge(root)).toMatchObject({ code: 0 });
  });

  it(
    'exits with 0 if any one sector inside the last record was not written',
    { tags: 'slow' },
    async () => {
      const { root, folder } = writeCluster();
      // The padding moves the start of the last record through every position in a sector.
      for (const padding of range(0, 512, 8)) {
        const earlier = [identityRecord(3), ...records, putRecord(3, 1, 'p'.repeat(padding))];
        const start = writtenLengthOf(writeWal(folder, earlier));
        const file = writeWal(folder, [...earlier, putRecord(4, 1, 'v'.repeat(1600))]);
        const bytes = readFileSync(file);
        for (const sector of [0, 1, 2].map((i) => 512 * (Math.ceil((start + 8) / 512) + i))) {
          writeFileSync(
            file,
            Buffer.from(bytes).fill(0, sector, Math.min(sector + 512, bytes.length)),
          );
          expect([padding, sector, (await judge(root)).code]).toEqual([padding, sector, 0]);
        }
      }
    },
  );

  it.each([
    ['are followed by another record', 512, [stateRecord(1, 3)]],
    ['do not fill a sector', 520, []],
  ])('exits with 2 if zeros inside a record %s', async (_, start, later) => {
    const { root, folder } = writeCluster();
    const long = putRecord(3, 1, 'v'.repeat(1600));
    const file = writeWal(folder, [identityRecord(3), ...records, long, ...later]);
    writeFileSync(file, readFileSync(file).fill(0, start, start + 512));
    expect(await judge(root)).toMatchObject({ code: 2 });
  });

  it.each([
    ['a changed entry', (bytes: Buffer) => bytes.write('X', bytes.indexOf('one'))],
    ['a changed last entry', (bytes: Buffer) => bytes.write('X', bytes.indexOf('two'))],
    ['a size that reaches beyond the later records', (bytes: Buffer) => bytes.writeUInt8(1, 1)],
    // An entry's record begins with these three bytes, and the second byte of its size is 7 bytes before them.
    [
      'a last entry whose size is too large',
      (bytes: Buffer) => bytes.writeUInt8(1, bytes.lastIndexOf('\x08\x02\x10') - 7),
    ],
    ['zeros before other records', (bytes: Buffer) => bytes.fill(0, 0, 16)],
  ])('exits with 2 for a log with %s', async (_, damage) => {
    const { root, folder, file, bytes } = writeCluster();
    damage(bytes);
    writeFileSync(file, bytes);
    const { code, lines } = await judge(root);
    expect([code, lines[3]]).toEqual([2, words.damaged(folder)]);
  });

  it.each([
    ['is unfinished', 'two'],
    ['has lost its records', null],
  ])('exits with 2 if a file before the last one %s', async (_, cutAt) => {
    const { root, folder, file, bytes } = writeCluster();
    const next = join(dirname(file), '0000000000000001-0000000000000003.wal');
    writeWal(folder, [[4, Buffer.alloc(0)], identityRecord(3)]);
    writeFileSync(next, readFileSync(file));
    if (cutAt === null) writeWal(folder, [identityRecord(3)]);
    else writeFileSync(file, bytes.fill(0, bytes.lastIndexOf(cutAt)));
    expect(await judge(root)).toMatchObject({ code: 2 });
  });

  it('names a member whose log is missing, and exits with 2', async () => {
    const { root, folder, file } = writeCluster();
    rmSync(file);
    const { code, lines } = await judge(root);
    expect([code, ...lines.slice(2)]).toEqual([
      2,
      words.unreadable(folder),
      words.agreeAsRead(1, 2),
    ]);
  });

  it('exits with 1 if the readable logs show a violation', async () => {
    const { root, second, file } = writeCluster();
    rmSync(file);
    writeWal(second, [identityRecord(2), putRecord(1, 1, 'other')]);
    expect(await judge(root)).toMatchObject({ code: 1 });
  });
});

describe('raftarium judge with members that were started with --wal-dir', () => {
  it('compares the logs when it is given their folders, or the folder that contains those', async () => {
    const { logs, walDirs } = writeClusterWithWalDirs();
    for (const args of [walDirs, [logs]]) {
      const { code, lines } = await judge(...args);
      expect([code, ...lines.slice(3)]).toEqual([0, words.agree(1, 2)]);
    }
  });

  it('asks for the log’s folder when it is given the data directory', async () => {
    const { code, lines } = await judge(writeClusterWithWalDirs().folder);
    expect([code, lines[0]]).toEqual([2, expect.stringContaining('--wal-dir')]);
  });

  it('does not compare a data directory with its own log folder', async () => {
    const { folder, file } = writeCluster();
    const { code, lines } = await judge(folder, dirname(file));
    expect([code, lines.at(-1)]).toEqual([2, words.alone]);
  });
});

describe.skipIf(process.platform === 'win32')('raftarium judge without permission', () => {
  it.each(['', 'member', 'member/wal', 'member/wal/0000000000000000-0000000000000000.wal'])(
    'names the member and exits with 2 if it may not read DIR/%s',
    async (path) => {
      const { root, folder } = writeCluster();
      const locked = [join(folder, path)];
      expect(await judgeWithout(locked, folder)).toEqual({
        code: 2,
        lines: [words.unreadable(folder), words.notCompared],
      });
      const { code, lines } = await judgeWithout(locked, root);
      expect([code, ...lines.slice(2)]).toEqual([
        2,
        words.unreadable(folder),
        words.agreeAsRead(1, 2),
      ]);
    },
  );

  it('names every member if it may read none', async () => {
    const { root, first, second, folder } = writeCluster();
    const locked = [first, second, folder];
    const { lines } = await judgeWithout(locked, root);
    expect(lines).toEqual([...locked.map((path) => words.unreadable(path)), words.notCompared]);
  });

  it('exits with 2 if a folder beside a right recording may not be read', async () => {
    const { root, first, second, folder } = writeCluster();
    writeFileSync(join(root, 'run.ndjson'), toRecording(...FIRST_TEST));
    const { code, lines } = await judgeWithout([first, second, folder], root);
    expect([code, lines.at(-1)]).toEqual([2, expect.stringContaining(folder)]);
  });

  it('still reads the recordings beside an unreadable folder', async () => {
    const { root, first, second, folder } = writeCluster();
    writeFileSync(join(root, 'run.ndjson'), '{"node":1,"ev":"sleep"}');
    const { lines } = await judgeWithout([first, second, folder], root);
    expect(lines.join()).toContain('run.ndjson');
  });
});
