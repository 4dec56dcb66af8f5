import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseNodeArgs } from '../../../src/node/http/cli-options.js';
import { PersistentStateStore } from '../../../src/node/http/persistent-state-store.js';
import { createTempFolder } from './in-process-cluster.js';

const PEERS = '--peers=S2=http://127.0.0.1:7002,S3=http://127.0.0.1:7003';
const ONE_MOVED = '--peers=S2=http://127.0.0.1:7002,S3=http://127.0.0.1:7013';
const ALL_MOVED = '--peers=S2=http://127.0.0.1:8002,S3=http://127.0.0.1:8003';

beforeEach(() => void vi.spyOn(process, 'cwd').mockReturnValue(realpathSync(createTempFolder())));
afterEach(() => void vi.restoreAllMocks());

/** Opens the data folder as `raftarium node` does. */
async function openDisk(...args: readonly string[]) {
  const { data, settings } = (await parseNodeArgs(['--id=S1', ...args]))!;
  return { folder: data!, disk: new PersistentStateStore(data!, settings, args.join(), () => {}) };
}

async function runOnce(...args: readonly string[]) {
  const { folder, disk } = await openDisk(...args);
  disk.close();
  return { folder, hasResumed: disk.hasResumed };
}

describe('A node that has run with other --peers', () => {
  it.each([ONE_MOVED, ALL_MOVED, `${PEERS},S4=http://127.0.0.1:7004`])(
    'refuses to start empty with %s, and names its folder',
    async (peers) => {
      const { folder } = await runOnce(PEERS);
      await expect(runOnce(peers)).rejects.toThrow(`resume with --data ${folder}\n`);
    },
  );

  it('resumes or starts a new cluster with the options that the refusal names', async () => {
    await runOnce(PEERS);
    const { message } = (await runOnce(ONE_MOVED).catch((error: unknown) => error)) as Error;
    const [old, fresh] = [...message.matchAll(/--data (.*)/g)].map(([, folder]) => folder);
    expect((await runOnce(ONE_MOVED, `--data=${old}`)).hasResumed).toBe(true);
    expect((await runOnce(ONE_MOVED, `--data=${fresh}`)).hasResumed).toBe(false);
    expect(await runOnce(ONE_MOVED)).toEqual({ folder: fresh, hasResumed: true });
    expect(await runOnce(PEERS)).toEqual({ folder: old, hasResumed: true });
  });

  it('also refuses if the other folder is damaged', async () => {
    const { folder } = await runOnce(PEERS);
    writeFileSync(join(folder, 'raft.log'), 'damaged\n');
    await expect(runOnce(ONE_MOVED)).rejects.toThrow(folder);
  });

  it('starts a second cluster while the first is running', async () => {
    const { disk } = await openDisk(PEERS);
    expect((await runOnce(ALL_MOVED)).hasResumed).toBe(false);
    disk.close();
  });

  it.each([
    ['it ran alone', []],
    ['only a node with a longer ID has run', ['--id=S10', PEERS]],
  ])('starts empty if %s', async (_, args) => {
    await runOnce(...args);
    expect((await runOnce(ONE_MOVED)).hasResumed).toBe(false);
  });
});
