import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freeAddresses, prepare } from '../../../src/node/etcd/places.js';
import type { Program } from '../../../src/node/etcd/program.js';
import { configurationOf, type NodeId } from '../../../src/core/raft/node.js';
import { serverOf } from '../../../src/core/simulation/world.js';
import { installedEtcd, WatchedCluster } from './watched-cluster.js';

const program = await installedEtcd();
const SOON = { timeout: 20_000 };

// It starts with one member, because etcd rejects changes until all members have been connected for 5 s.
describe.skipIf(program === null)(`A real etcd ${program?.version} that grows`, () => {
  let folder: string;
  let url: string | undefined;
  let watched: WatchedCluster;
  async function start(): Promise<void> {
    const timing = { heartbeatInterval: 60, electionTimeout: 600 };
    const options = { place: await prepare(folder, 1), snapshotCount: 4, timing };
    watched = await WatchedCluster.start(program as Program, 1, options);
  }
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
    [url] = await freeAddresses(1);
    await start();
  });
  afterAll(async () => {
    await watched.end();
    rmSync(folder, { recursive: true });
  });

  const shown = (id: NodeId) => serverOf(watched.run.tip.world, id);
  const membersAt = (id: NodeId) => shown(id) && configurationOf(shown(id)!.node);
  const change = (voters: readonly NodeId[]) =>
    watched
      .member('S1')
      .order('client', { kind: 'reconfigure', members: { voters, learners: [] } });

  it('takes snapshots', async () => {
    await expect.poll(() => watched.send('S1', 'SET x = 1'), SOON).toMatchObject({ status: 200 });
    await Promise.all([1, 2, 3, 4, 5].map((value) => watched.send('S1', `SET y = ${value}`)));
    await expect
      .poll(() => shown('S1')?.node.log.snapshot?.data, SOON)
      .toMatchObject({ machine: { x: '1' } });
  });

  it('starts an added learner, which installs a snapshot', async () => {
    expect(await watched.add('S1', true, url)).toBe(true);
    await expect.poll(() => membersAt('S2'), SOON).toEqual({ voters: [['S1']], learners: ['S2'] });
    expect(shown('S2')).toMatchObject({ machine: { x: '1' }, node: { electionTimer: null } });
    expect(watched.saved.join()).toContain('"kind":"snapshot-installed"');
  });

  it('ignores a change that etcd logs and then rejects', async () => {
    expect(await watched.add('S1', true, watched.place.seats['S1']?.url)).toBe(false);
    await expect.poll(() => watched.disagreements(), SOON).toEqual([]);
  });

  it('replaces the learner at the same address, and promotes the new one', async () => {
    expect(await change(['S1'])).toMatchObject({ status: 200 });
    expect(await watched.add('S1', true, url)).toBe(true);
    await expect.poll(() => change(['S1', 'S3']), SOON).toMatchObject({ status: 200 });
    await expect
      .poll(() => membersAt('S3'), SOON)
      .toEqual({ voters: [['S1', 'S3']], learners: [] });
    await expect.poll(() => watched.disagreements(), SOON).toEqual([]);
    expect(watched.accusations()).toEqual([]);
  });

  it('restarts only the current members from its data folder', async () => {
    await watched.end();
    await start();
    expect(watched.cluster.members.map(({ isRunning }) => isRunning)).toEqual([true, false, true]);
    await expect.poll(() => watched.disagreements(), SOON).toEqual([]);
    expect(watched.accusations()).toEqual([]);
  });
});
